package gotourl.link;

import static gotourl.concurrent.Blocking.await;

import gotourl.concurrent.BatchRunner;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Replaced;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.domain.NamedDomain;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/**
 * Saves the existing links of a domain again after it has become private or public, so that each
 * link's history records the change (see {@link DomainRules#toSave}). Redirects do not depend on
 * this, but a cluster's shares need it to leave out the clicks that a link got while it was
 * private.
 *
 * <p>A request updates only the first links, and the server's cleanup thread does the rest. A
 * document named {@code withholding/DOMAIN/IS_PRIVATE/PASS} marks each unfinished pass. Links that
 * are up to date are skipped, so repeating a pass completes it. All methods that save block.
 */
public record DomainWithholding(LinkWriter writer) {

  private static final Logger LOG = System.getLogger("gotourl.link");

  /** The number of batches that a request waits for. */
  private static final int REQUEST_BATCHES = 2;

  /** The number of links per batch, small enough to leave room in the save queue. */
  private static final int BATCH_SIZE = 250;

  /** The limit on attempts per link. Only a write that began before the change causes a second. */
  private static final int MAX_ATTEMPTS = 8;

  /** The suffix of the markers of the passes that this process has started. */
  private static final String OWN = "@" + UUID.randomUUID();

  /** The reason why a pass stopped early. */
  public record Failure(String message, Duration retryAfter) {
    static Optional<Failure> of(DocumentStore.Outcome outcome) {
      return switch (outcome) {
        case DocumentStore.Done _ -> Optional.empty();
        case DocumentStore.NoRoom _ ->
            Optional.of(new Failure("too many domains are being updated", Duration.ofMinutes(1)));
        case Unsaved unsaved -> Optional.of(new Failure(unsaved.message(), unsaved.retryAfter()));
      };
    }
  }

  /**
   * Returns whether a change to a domain needs a pass. A change without effect may repeat an
   * interrupted request, which has left no marker if an earlier release served it.
   */
  public boolean isNeeded(NamedDomain before, NamedDomain after) {
    return before.isPrivate() != after.isPrivate()
        || (before.equals(after)
            && (after.isPrivate() || !names(prefix(after.number())).isEmpty()));
  }

  /** Marks a domain before it changes, so that its pass also runs after a crash. */
  public DocumentStore.Outcome prepare(int domain, boolean isPrivate) {
    return await(documents().put(prefix(domain) + isPrivate + "/", "{}"));
  }

  /** Starts a pass over all links of a domain, including the trash, and ends earlier passes. */
  public Optional<Failure> update(int domain) {
    List<String> earlier = names(prefix(domain));
    boolean isPrivate = writer.store().domains().current().isPrivate(domain);
    // A pass that began before the change must not be able to delete this marker.
    String marker = prefix(domain) + isPrivate + "/" + UUID.randomUUID() + OWN;
    return Failure.of(await(documents().put(marker, "{}")))
        .or(() -> delete(earlier))
        .or(() -> run(marker, batches -> batches == REQUEST_BATCHES));
  }

  /** Returns the markers of the unfinished passes of all servers. */
  public List<String> markers() {
    return names(DocumentStore.WITHHOLDING_PREFIX);
  }

  public List<String> ownMarkers() {
    return markers().stream().filter(marker -> marker.endsWith(OWN)).toList();
  }

  /** Completes these passes, and logs their failures. */
  public void resume(List<String> markers, BooleanSupplier isStopped) {
    String stopped = "the hourly cleanup will finish saving a domain's privacy in its links";
    for (String marker : markers) {
      try {
        run(marker, _ -> isStopped.getAsBoolean() || !documents().all().containsKey(marker))
            .ifPresent(failure -> LOG.log(Level.WARNING, stopped + ": " + failure.message()));
      } catch (RuntimeException e) {
        LOG.log(Level.WARNING, stopped, e);
      }
    }
  }

  private DocumentStore documents() {
    return writer.store().documents();
  }

  private static String prefix(int domain) {
    return DocumentStore.WITHHOLDING_PREFIX + domain + "/";
  }

  private List<String> names(String prefix) {
    return List.copyOf(documents().withPrefix(prefix).keySet());
  }

  private Optional<Failure> delete(List<String> markers) {
    return markers.stream()
        .flatMap(marker -> Failure.of(await(documents().delete(marker))).stream())
        .findFirst();
  }

  /**
   * Runs a pass, and deletes its marker after the last link. It stops if the domain's privacy
   * differs from the marker's, because this server's view of either can be outdated.
   */
  private Optional<Failure> run(String marker, LongPredicate isOver) {
    String[] parts = marker.split("/", -1);
    int number = Integer.parseInt(parts[1]);
    LinkFilter filter = LinkFilter.of(new LinkFilter.OfDomain(number));
    var walk = new LinkWalk(writer.store()::list, filter).withOtherCodes().pageSize(BATCH_SIZE);
    while (true) {
      NamedDomain domain = writer.store().domains().current().of(number).orElse(null);
      if (domain == null) {
        return delete(List.of(marker));
      }
      if (domain.isPrivate() != Boolean.parseBoolean(parts[2])
          || (walk.hasNext() && isOver.test(walk.pages()))) {
        return Optional.empty();
      }
      if (!walk.hasNext()) {
        LOG.log(Level.INFO, "saved the privacy of domain " + domain.name() + " in all its links");
        return delete(List.of(marker));
      }
      switch (walk.next()) {
        case Unlisted unlisted -> {
          return Optional.of(new Failure(unlisted.reason().message(), unlisted.retryAfter()));
        }
        case Page page -> {
          Optional<Failure> failure = update(page.links());
          if (failure.isPresent()) {
            return failure;
          }
        }
      }
    }
  }

  private Optional<Failure> update(List<Link> batch) {
    return BatchRunner.map(batch, this::update).stream()
        .flatMap(Optional::stream)
        .findFirst()
        .map(unsaved -> new Failure(unsaved.message(), unsaved.retryAfter()));
  }

  private Optional<Unsaved> update(Link listed) {
    Link link = listed;
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      var wanted =
          DomainRules.toSave(writer.store().domains().current(), link.key(), link.content());
      if (wanted.settings().equals(link.settings())) {
        return Optional.empty();
      }
      Replaced outcome = writer.replace(link, link.content());
      if (!(outcome instanceof Stale(Link now))) {
        return outcome instanceof Unsaved unsaved ? Optional.of(unsaved) : Optional.empty();
      }
      link = now;
    }
    return Optional.of(new Unsaved(Unsaved.Cause.CONFLICTS, Duration.ZERO));
  }
}

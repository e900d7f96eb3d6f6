package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;

import gotourl.concurrent.BatchRunner;
import gotourl.link.AddOptions;
import gotourl.link.Aliases;
import gotourl.link.Edited;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.Shortened;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Saves one change to a link's {@link Aliases}, using only ordinary writes:
 *
 * <ol>
 *   <li>Reserve each new alias by saving its record, which does not redirect yet.
 *   <li>Save the link with its new list of aliases. This one write decides the outcome.
 *   <li>Delete the records of the removed aliases, or the reservations if the link was not saved.
 * </ol>
 *
 * <p>A crash can leave a record that the link does not list. It never redirects, and {@link
 * AbandonedCodes} frees its code.
 */
final class AliasWriter {

  private static final System.Logger LOG = System.getLogger(AliasWriter.class.getName());

  private final LinkWriter links;
  private final LinkKey key;
  private final LinkContent pointer;

  /** The links that had the affected codes before the first write. */
  private final Map<String, Link> holders = new HashMap<>();

  private final List<Link> reserved = new ArrayList<>();
  private final long startNanos = System.nanoTime();

  private AliasWriter(LinkWriter links, LinkKey key, LinkContent content) {
    this.links = links;
    this.key = key;
    this.pointer = content.movedTo(key.code(), true);
  }

  /** Creates a link together with the aliases that its content lists. */
  static Shortened add(LinkWriter links, LinkKey key, LinkContent content, AddOptions options) {
    List<String> aliases = content.metadata().aliases();
    if (aliases.contains(key.code())) {
      return new LinkStore.Reserved(key); // A generated code equals an alias.
    }
    AliasWriter writer = new AliasWriter(links, key, content);
    try {
      writer.readHolders(concat(List.of(key.code()), aliases));
    } catch (UnreachableException e) {
      return Unsaved.unreachable(e);
    }
    Link holder = writer.holders.get(key.code());
    if (holder != null) {
      return new LinkStore.Taken(holder);
    }
    Shortened outcome =
        writer
            .reserve(Shortened.class, aliases, ImportOrigin.LOCAL)
            .orElseGet(() -> await(links.add(key, content, options)));
    writer.cleanUp(outcome, List.of());
    return outcome;
  }

  /** Saves the next version of a link, and adds and deletes aliases to match its content. */
  static Edited replace(LinkWriter links, Link link, LinkContent content) {
    List<String> added = without(content.metadata().aliases(), link.metadata().aliases());
    List<String> removed = without(link.metadata().aliases(), content.metadata().aliases());
    if (added.isEmpty() && removed.isEmpty()) {
      return links.save(link, content);
    }
    AliasWriter writer = new AliasWriter(links, link.key(), content);
    try {
      writer.readHolders(concat(added, removed));
    } catch (UnreachableException e) {
      return Unsaved.unreachable(e);
    }
    // An alias has the creation time of its link.
    Edited outcome =
        writer
            .reserve(Edited.class, added, ImportOrigin.at(link.created()))
            .or(() -> links.deletedRows().beforeUnlisting(link, removed))
            .orElseGet(() -> links.save(link, content));
    writer.cleanUp(outcome, removed);
    return outcome;
  }

  /** Other spellings are checked now, because even a reservation creates the link's new tags. */
  private void readHolders(List<String> codes) {
    for (String code : codes) {
      LinkKey alias = key.withCode(code);
      await(links.store().findLatest(alias))
          .or(() -> await(SeparatorRules.holder(links.store(), alias, pointer)))
          .ifPresent(holder -> holders.put(code, holder));
    }
  }

  private boolean pointsHere(Link holder) {
    return holder.successor().filter(key::equals).isPresent();
  }

  /**
   * Saves the records of the aliases, and returns the outcome of the whole change if that fails. An
   * existing record may be a concurrent request's reservation. It therefore gets a new version,
   * which that request cannot delete, and this request does not delete it either.
   *
   * @param type {@link Shortened} or {@link Edited}, which share these failures
   */
  private <O> Optional<O> reserve(Class<O> type, List<String> aliases, ImportOrigin origin) {
    for (String code : aliases) {
      Link holder = holders.get(code);
      if (holder != null && !pointsHere(holder)) {
        return Optional.of(type.cast(new Aliases.Taken(key.withCode(code))));
      }
    }
    for (String code : aliases) {
      LinkKey alias = key.withCode(code);
      Link holder = holders.get(code);
      Object outcome =
          holder == null
              ? await(links.add(alias, pointer, AddOptions.from(origin)))
              : links.save(holder, pointer);
      if (!(outcome instanceof Saved(Link saved))) {
        return Optional.of(
            type.cast(
                outcome instanceof Unsaved failed ? certain(failed) : new Aliases.Taken(alias)));
      }
      if (holder == null) {
        reserved.add(saved);
      }
    }
    // Another request may take the reservations for abandoned before the link is saved.
    boolean isLate =
        !aliases.isEmpty() && System.nanoTime() - startNanos > AbandonedCodes.HOLD.toNanos() / 2;
    return isLate
        ? Optional.of(type.cast(new Unsaved(Unsaved.Cause.QUEUE_FULL, Duration.ZERO)))
        : Optional.empty();
  }

  /** Returns a failure that says that the link is unchanged, even if the reservation was saved. */
  private static Unsaved certain(Unsaved failed) {
    return failed.mayBeSaved()
        ? new Unsaved(Unsaved.Cause.UNREACHABLE, failed.retryAfter())
        : failed;
  }

  /**
   * Purges the records that are no longer needed, because they contain the target. Those that the
   * link has inherited are erased with it instead.
   */
  private void cleanUp(Object outcome, List<String> removed) {
    if (outcome instanceof Unsaved failed && failed.mayBeSaved()) {
      return;
    }
    List<Link> unused =
        outcome instanceof Saved
            ? removed.stream()
                .map(holders::get)
                .filter(Objects::nonNull)
                .filter(this::pointsHere)
                .toList()
            : reserved;
    BatchRunner.forEach(unused, this::purge);
  }

  private void purge(Link alias) {
    if (links.purge(alias, alias.version()) instanceof Unsaved failed) {
      LOG.log(
          Level.WARNING,
          "link %d is an unused alias and could not be deleted: %s"
              .formatted(alias.number(), failed.message()));
    }
  }

  private static List<String> without(List<String> codes, List<String> others) {
    return codes.isEmpty() ? codes : codes.stream().filter(code -> !others.contains(code)).toList();
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}

package gotourl.sequence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state that the server should have. The model never calls the server, so it can also be used
 * without one.
 */
final class Model {
  final List<ModelLink> links = new ArrayList<>();
  final Set<String> tags = new TreeSet<>();

  /** The shared statistics pages, keyed by the order in which they were created. */
  private final Map<Integer, Shared> shares = new HashMap<>();

  /** The jobs that can be undone, oldest first. */
  final List<ModelJob> jobs = new ArrayList<>();

  /** The latest export in each format. */
  final Map<ExportFile, Model> exports = new EnumMap<>(ExportFile.class);

  final Deletions deletions = new Deletions();

  @Nullable Model backup;

  /**
   * A shared statistics page of the link with this ID. If the link is deleted and then imported
   * again, {@code origin} and {@code url} identify the recreated link.
   */
  private record Shared(int id, int origin, Url url) {
    Shared(ModelLink link) {
      this(link.id, link.origin, link.url);
    }
  }

  private record Enabled(Domain domain, Domain.Option option) {}

  private final Set<Enabled> options = new HashSet<>();
  private int linksCreated;
  private int sharesCreated;

  /** Returns a copy of what a backup or an export contains. */
  Model snapshot() {
    Model copy = new Model();
    copy.restore(this);
    return copy;
  }

  /**
   * Resets this model to a snapshot. Snapshots do not include jobs, so the list of jobs is cleared.
   */
  void restore(Model snapshot) {
    List.of(links, tags, options, jobs).forEach(Collection::clear);
    shares.clear();
    snapshot.links.forEach(link -> links.add(link.copy()));
    tags.addAll(snapshot.tags);
    options.addAll(snapshot.options);
    shares.putAll(snapshot.shares);
    deletions.restore(snapshot.deletions);
  }

  boolean has(Domain domain, Domain.Option option) {
    return options.contains(new Enabled(domain, option));
  }

  void set(Domain domain, Domain.Option option, boolean isOn) {
    Enabled enabled = new Enabled(domain, option);
    if (isOn) {
      options.add(enabled);
    } else {
      options.remove(enabled);
    }
  }

  boolean isPrivate(Domain domain) {
    return has(domain, Domain.Option.PRIVATE);
  }

  boolean isPrivate(ModelLink link) {
    return link.content().isPrivate() || isPrivate(link.url.domain());
  }

  /**
   * Finds the link with this short URL, whether it uses the link's current code or one of its other
   * codes.
   */
  Optional<ModelLink> find(Url url) {
    Url stored = url.stored();
    return links.stream().filter(link -> link.has(stored)).findFirst();
  }

  /** Finds the link that has an external ID in a domain, even if it is in the trash. */
  Optional<ModelLink> withExternalId(Domain domain, String id) {
    return links.stream()
        .filter(link -> link.url.domain() == domain)
        .filter(link -> !id.isEmpty() && link.content().externalId().equals(id))
        .findFirst();
  }

  Optional<ModelLink> withId(int id) {
    return links.stream().filter(link -> link.id == id).findFirst();
  }

  /**
   * Returns the current short URL of the link that {@code url} belongs to, or {@code url} itself if
   * no link uses it.
   */
  Url current(Url url) {
    return find(url).map(link -> link.url).orElse(url);
  }

  /** Returns the rows of a CSV export, which has one for each link outside the trash. */
  List<ModelLink> inCsv() {
    return links.stream()
        .filter(link -> !link.isTrashed())
        .map(link -> link.inCsv(isPrivate(link)))
        .toList();
  }

  Stream<Url> urls() {
    return links.stream().flatMap(ModelLink::urls);
  }

  /**
   * Returns whether a short URL is available to the link {@code claimant}. For a link that does not
   * exist yet, {@code claimant} is null.
   */
  boolean isAvailable(Url url, @Nullable ModelLink claimant) {
    return find(url)
        .map(link -> link.equals(claimant))
        .orElseGet(() -> otherSpelling(url, claimant).isEmpty());
  }

  /**
   * Finds a code that differs from the code in {@code url} only in separators, such as "a-b" and
   * "a_b", and that does not belong to {@code claimant}. The result is empty unless the domain
   * ignores separators.
   */
  Optional<Url> otherSpelling(Url url, @Nullable ModelLink claimant) {
    return urls()
        .filter(other -> areSimilar(other, url) && !other.inLowercase().equals(url.inLowercase()))
        .filter(other -> claimant == null || !claimant.has(other))
        .min(Comparator.comparing(Url::code));
  }

  /**
   * Returns whether two URLs are equal when case is ignored. Separators are ignored too if the
   * domain has that option.
   */
  boolean areSimilar(Url one, Url other) {
    return has(one.domain(), Domain.Option.IGNORE_SEPARATORS)
        ? one.inLowercase().withoutSeparators().equals(other.inLowercase().withoutSeparators())
        : one.inLowercase().equals(other.inLowercase());
  }

  ModelLink create(Url url, Content content) {
    ModelLink link = new ModelLink(linksCreated++, url.stored(), content);
    links.add(link);
    tags.addAll(content.tags());
    return link;
  }

  /** Saves a new version of a link, and creates the tags that are new. */
  void save(ModelLink link, Content content) {
    link.save(content);
    tags.addAll(content.tags());
  }

  /**
   * Permanently deletes a link. If {@code code} is an alias or a previous code, only that code is
   * removed.
   */
  void release(ModelLink link, Url code) {
    if (link.otherCodes.remove(code) == null) {
      links.remove(link);
    } else {
      link.saveAgain();
      link.firstUrl = code.equals(link.firstUrl) ? null : link.firstUrl;
      shares.replaceAll(
          (_, share) -> share.id == link.id && share.url.equals(code) ? new Shared(link) : share);
    }
  }

  void share(ModelLink link) {
    shares.put(sharesCreated++, new Shared(link));
  }

  boolean isShared(ModelLink link) {
    return shares.values().stream().anyMatch(share -> share.origin == link.origin);
  }

  /**
   * Reattaches the shares of a deleted link to {@code link}, if an import has recreated the deleted
   * link as {@code link}.
   */
  void reviveShares(ModelLink link) {
    shares.replaceAll((_, share) ->
        withId(share.id).isEmpty() && share.origin == link.origin && link.has(share.url)
            ? new Shared(link.id, link.origin, share.url)
            : share);
  }

  /** Finds the link whose statistics a share shows now. */
  Optional<ModelLink> sharedLink(int number) {
    return Optional.ofNullable(shares.get(number))
        .flatMap(share -> withId(share.id))
        .filter(link -> !link.isTrashed() && !isPrivate(link));
  }
}

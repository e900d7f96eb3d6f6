package gotourl.api.click;

import gotourl.click.ClickStore;
import gotourl.click.ClickStore.LinkName;
import gotourl.click.Orphan;
import gotourl.link.Link;
import gotourl.link.ShortUrls;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.ranking.LinkClicks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks up the short code and domain for the link number that is stored with each click.
 *
 * @param totals restricted to the caller's links, so that any other link appears to be deleted
 * @param all unrestricted, to find the link of a previous code in a domain that the caller cannot
 *     see
 * @param isShown rejects further links in {@link #ofCurrentCodes}, which then appear to be deleted
 * @param loaded the results of {@link #load} during this request
 */
record LinkLabels(
    LinkClicks totals,
    LinkClicks all,
    ShortUrls urls,
    Predicate<Link> isShown,
    Map<Long, Optional<Link>> loaded) {

  /** A larger link is read again when it is needed, because a request can load thousands. */
  private static final int MAX_LOADED_BYTES = 4 << 10;

  /**
   * The label of a link or of an orphan visit (a visit that matched no link). All fields are empty
   * for a deleted link.
   *
   * @param value the short code of the link, or the kind of orphan visit
   * @param domain empty for the default domain
   * @param shortUrl empty for an orphan visit
   * @param title empty if the link has none, or if it is not shown
   * @param utm the {@link UtmLabel}, which is a part of the target, so a share must not show it
   * @param externalId the link's current ID, which a share must not show either
   */
  record Label(
      String value,
      String domain,
      String shortUrl,
      String title,
      String utm,
      String externalId,
      boolean isInTrash) {

    static final Label REMOVED = new Label("", "", "", "", "", "", false);
  }

  /** Reads links concurrently, so that the other methods need not read them one by one. */
  void load(List<Long> numbers) {
    Stream<Long> missing =
        numbers.stream().filter(number -> !Orphan.isOrphan(number) && !loaded.containsKey(number));
    all.links()
        .findAll(missing.distinct())
        .filter(found ->
            found.link().stream().allMatch(link -> link.content().footprint() <= MAX_LOADED_BYTES))
        .forEach(found -> loaded.put(found.number(), found.link()));
  }

  /**
   * Returns labels with the links' current short codes and titles. Once it has the wanted number of
   * links, it reads only their other codes, and leaves out the remaining numbers.
   */
  Map<Long, Label> ofCurrentCodes(List<Long> ranked, int wanted) {
    Map<Long, Label> labels = new HashMap<>();
    int end = 0;
    while (end < ranked.size() && Set.copyOf(labels.values()).size() < wanted) {
      int start = end;
      end = Math.min(ranked.size(), start + ClickStore.MAX_CLUSTER_VALUES);
      addLabels(ranked.subList(start, end), labels);
    }
    if (end < ranked.size()) {
      addLabels(
          withOtherCodes(labels.keySet().stream())
              .filter(ranked.subList(end, ranked.size())::contains)
              .toList(),
          labels);
    }
    return labels;
  }

  /**
   * Returns all numbers whose clicks count toward the wanted links, including codes without clicks
   * in this report.
   *
   * @param found the result of {@link #ofCurrentCodes}
   */
  Map<Label, Set<String>> allNumbers(Map<Long, Label> found, Set<Label> wanted) {
    Predicate<Label> isWanted = wanted::contains;
    Map<Long, Label> labels = new HashMap<>(found);
    addLabels(
        withOtherCodes(
                found.entrySet().stream()
                    .filter(entry ->
                        isWanted.test(entry.getValue()) && !entry.getValue().equals(Label.REMOVED))
                    .map(Map.Entry::getKey))
            .filter(number -> !found.containsKey(number))
            .toList(),
        labels);
    return labels.entrySet().stream()
        .filter(entry -> isWanted.test(entry.getValue()))
        .collect(
            Collectors.groupingBy(
                Map.Entry::getValue,
                Collectors.mapping(entry -> entry.getKey().toString(), Collectors.toSet())));
  }

  private Stream<Long> withOtherCodes(Stream<Long> numbers) {
    return numbers
        .filter(number -> !Orphan.isOrphan(number))
        .flatMap(number -> stored(number).stream())
        .flatMap(code -> all.numbers(all.currentLink(code)).stream().boxed());
  }

  private void addLabels(List<Long> numbers, Map<Long, Label> labels) {
    load(numbers);
    numbers.forEach(number -> labels.put(number, label(number, this::ofCurrentCode)));
  }

  private Label ofCurrentCode(Link visited) {
    Link current = totals.currentLink(visited);
    // A previous code stands in for a link that the caller cannot access.
    String utm = current.isCurrentCode() ? UtmLabel.of(current) : "";
    return isShown.test(current) ? label(current, current.metadata().title(), utm) : Label.REMOVED;
  }

  /** Returns the label with the short code that was visited, which may be a previous code. */
  Label of(long number) {
    return label(number, visited -> label(visited, "", ""));
  }

  /** Returns the domain and code for a click export. A visit that matched no link has no code. */
  LinkName name(long number) {
    if (Orphan.isOrphan(number)) {
      return new LinkName(orphansDomain(number), "");
    }
    return link(number)
        .map(link -> new LinkName(domain(link.key()), link.key().code(), externalId(link)))
        .orElseGet(() -> new LinkName("", ""));
  }

  private Optional<Link> link(long number) {
    Optional<Link> code = stored(number);
    return code.flatMap(totals.links()::visible)
        .or(() -> code.map(all::currentLink).filter(totals.links()::canAccess));
  }

  /** Returns the record that a click belongs to, even if the caller cannot see it. */
  Optional<Link> stored(long number) {
    return Objects.requireNonNullElseGet(loaded.get(number), () -> all.links().find(number));
  }

  private Label label(long number, Function<Link, Label> ofLink) {
    return Orphan.of(number)
        .map(kind -> new Label(kind.apiName(), orphansDomain(number), "", "", "", "", false))
        .orElseGet(() -> link(number).map(ofLink).orElse(Label.REMOVED));
  }

  private Label label(Link link, String title, String utm) {
    LinkKey key = link.key();
    return new Label(
        key.code(),
        domain(key),
        urls.shortUrl(key),
        title,
        utm,
        externalId(link),
        link.settings().trashed());
  }

  /** An alias or previous code has the ID of its link, if the caller can access that. */
  private String externalId(Link code) {
    return totals.currentLink(code).metadata().externalId();
  }

  private String domain(LinkKey key) {
    return urls.isInDefaultDomain(key) ? "" : urls.domainName(key);
  }

  private String orphansDomain(long number) {
    return urls.domains()
        .current()
        .of(Orphan.domain(number))
        .filter(domain -> !domain.isDefault())
        .map(NamedDomain::name)
        .orElse("");
  }
}

package gotourl.store.cassandra.list;

import gotourl.link.ExternalId;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Condition;
import gotourl.link.LinkFilter.OfDomain;
import gotourl.link.LinkFilter.Overdue;
import gotourl.link.LinkFilter.OwnedBy;
import gotourl.link.LinkFilter.SavedBy;
import gotourl.link.LinkFilter.Tagged;
import gotourl.link.LinkFilter.WithImportedVisits;
import gotourl.link.LinkFilter.WithPrefix;
import gotourl.link.LinkState;
import gotourl.link.ListRequest.Order;
import gotourl.link.TargetHostFilter;
import gotourl.link.TextFilter;
import gotourl.link.code.DomainKey;
import gotourl.owner.Owner;
import gotourl.store.cassandra.list.CandidateScan.Section;
import gotourl.store.cassandra.list.IndexedSearch.Requirement;
import gotourl.store.cassandra.list.LinkDirectory.Entry;
import gotourl.store.cassandra.table.CassandraTags;
import gotourl.store.cassandra.table.NumberBlocks;
import gotourl.store.cassandra.table.TagList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the {@link LinkDirectory} entries whose links are read and checked against a filter.
 *
 * <p>For every condition but a text search, the labels select all links that can match. A text may
 * be anywhere in a link, so a search reads a <em>window</em> of the newest links that the other
 * conditions select. If there are more, it finds them with an {@link IndexedSearch}.
 */
public final class CandidateSelector {

  /** The usual size of the window. Reading so many links takes a fraction of a second. */
  public static final int WINDOW = 1_000;

  /** The limit on scan steps to fill the window, which matters if most links have been deleted. */
  private static final int MAX_WINDOW_STEPS = 32;

  /** The most labels for which a search queries the index. Each of them needs its own queries. */
  private static final int MAX_SEARCH_LABELS = 8;

  private final LinkDirectory directory;
  private final NumberBlocks numbers;
  private final CassandraTags tags;
  private final IndexedSearch search;
  private final int window;
  private final LabelFrequencies frequencies = new LabelFrequencies();

  public CandidateSelector(
      LinkDirectory directory,
      NumberBlocks numbers,
      CassandraTags tags,
      IndexedSearch search,
      int window) {
    this.directory = directory;
    this.numbers = numbers;
    this.tags = tags;
    this.search = search;
    this.window = window;
  }

  /** The part of a listing to scan. The caller needs roughly {@code wanted} entries. */
  public record Slice(Order order, long first, long end, int wanted) {}

  /** Starts a scan of the links that may pass the filter. This method makes blocking queries. */
  public CandidateScan select(LinkFilter filter, Slice slice) {
    long top = numbers.readEnd();
    Optional<EntryScan> ofPrivate = withoutSample(filter, slice, top);
    if (ofPrivate.isPresent()) {
      return exact(ofPrivate.get(), labels(filter), slice);
    }
    List<Set<String>> required = cheapestFirst(filter, top);
    if (isIndexedSearch(filter)) {
      Window newest = window(required, top);
      if (newest.first > 0) {
        return search(search.plan(filter), required, newest, slice, top);
      }
    }
    return exact(required, slice, top);
  }

  /** Goes straight to the index for the private link that each view of a large share looks for. */
  private Optional<EntryScan> withoutSample(LinkFilter filter, Slice slice, long top) {
    return filter.has(LinkFilter.MarkedPrivate.class)
        ? labels(filter).stream()
            .filter(frequencies::areRare)
            .findFirst()
            .map(labels -> scan(labels, slice, 0, top).assumeRare())
        : Optional.empty();
  }

  private CandidateScan search(
      IndexedSearch.Plan plan, List<Set<String>> required, Window newest, Slice slice, long top) {
    if (plan.requirements().isEmpty()) {
      return exact(required, slice, top);
    }
    Predicate<Entry> hasLabels = hasAll(required);
    List<Section> sections =
        List.of(
            new Section(scan(firstOrNull(required), slice, newest.first, top), hasLabels),
            new Section(
                scan(rarest(required, plan.requirements(), newest), slice, 0, newest.first),
                hasLabels.and(plan::isMetBy)));
    return new CandidateScan(slice.order, slice.first, slice.end, sections, plan.exact(), false);
  }

  /** Returns whether no label narrows down the links that may pass the filter. */
  boolean selectsAll(LinkFilter filter) {
    return labels(filter).isEmpty() && !isIndexedSearch(filter);
  }

  private static boolean isIndexedSearch(LinkFilter filter) {
    return filter.conditions().stream().anyMatch(TextFilter.class::isInstance);
  }

  private CandidateScan exact(List<Set<String>> required, Slice slice, long top) {
    return exact(scan(firstOrNull(required), slice, 0, top), required, slice);
  }

  private static CandidateScan exact(EntryScan scan, List<Set<String>> required, Slice slice) {
    Section all = new Section(scan, hasAll(required));
    return new CandidateScan(slice.order, slice.first, slice.end, List.of(all), List.of(), true);
  }

  /** Scans the link numbers of the slice that are from {@code first} to {@code end - 1}. */
  private EntryScan scan(@Nullable Set<String> labels, Slice slice, long first, long end) {
    return new EntryScan(
        directory,
        frequencies,
        slice.order,
        labels,
        slice.wanted,
        Math.max(first, slice.first),
        Math.min(end, slice.end));
  }

  /**
   * The newest entries that the conditions other than the search select.
   *
   * @param first the lowest link number in the window, or 0 if no entry is left outside
   */
  private record Window(List<Entry> entries, long first) {

    /** Returns the share of all link numbers in the window's range that it contains. */
    double density() {
      return entries.isEmpty() ? 0 : entries.size() / (entries.getFirst().number() - first + 1.0);
    }

    /** Returns the share of the entries that have one of the labels. */
    double share(Set<String> labels) {
      return entries.stream().filter(entry -> entry.hasAnyOf(labels)).count()
          / (entries.size() + 1.0);
    }
  }

  private Window window(List<Set<String>> required, long top) {
    CandidateScan scan = exact(required, new Slice(Order.NEWEST, 0, top, window + 1), top);
    List<Entry> entries = new ArrayList<>();
    for (int step = 0; step < MAX_WINDOW_STEPS && !scan.isAtEnd(); step++) {
      entries.addAll(LinkDirectory.withKeys(scan.next()));
      if (entries.size() > window) {
        return new Window(entries.subList(0, window), entries.get(window - 1).number());
      }
    }
    return new Window(entries, scan.isAtEnd() ? 0 : scan.position());
  }

  /** Returns the labels that the fewest links have, judging by the window. */
  private static @Nullable Set<String> rarest(
      List<Set<String>> required, List<Requirement> words, Window sample) {
    return words.stream()
        .map(Requirement::labels)
        .filter(labels -> labels.size() <= MAX_SEARCH_LABELS)
        .min(Comparator.comparingDouble(sample::share))
        .filter(labels -> required.isEmpty() || sample.share(labels) <= sample.density())
        .orElse(firstOrNull(required));
  }

  /**
   * Returns the filter's sets of labels, starting with the rarest among the newest links. That
   * sample misjudges an old, frequent label, so the smallest set then comes first. This does not
   * apply to a user's groups, which are a large set that few links may have, or to a domain, which
   * can be tiny.
   */
  private List<Set<String>> cheapestFirst(LinkFilter filter, long top) {
    List<Set<String>> required = labels(filter);
    Comparator<Set<String>> order = Comparator.comparingInt(Set::size);
    boolean needsSample =
        filter.owners().isPresent()
            || filter.has(OfDomain.class)
            || required.stream().noneMatch(frequencies::hasFrequent);
    if (needsSample && required.size() > 1 && !required.contains(Set.<String>of())) {
      order = Comparator.comparingDouble(window(List.of(), top)::share).thenComparing(order);
    }
    return required.stream().sorted(order).toList();
  }

  private static @Nullable Set<String> firstOrNull(List<Set<String>> required) {
    return required.isEmpty() ? null : required.getFirst();
  }

  /** Returns a test that the entry of every link that passes the filter passes too. */
  Predicate<Entry> hasLabelsOf(LinkFilter filter) {
    return hasAll(labels(filter));
  }

  /**
   * Returns a test for entries whose links fail the filter because they are trashed or archived.
   */
  Predicate<Entry> isHiddenBy(LinkFilter filter) {
    List<Set<String>> hidden =
        filter.conditions().stream()
            .flatMap(CandidateSelector::excluded)
            .map(Labels::confirmed)
            .toList();
    return entry -> hidden.stream().anyMatch(entry.labels()::containsAll);
  }

  private static Stream<String> excluded(Condition condition) {
    return switch (condition) {
      case LinkFilter.NotInTrash _ -> Stream.of(Labels.state(LinkState.BINNED));
      case LinkFilter.InState(Set<LinkState> states, _) when !states.contains(LinkState.BINNED) ->
          Stream.of(Labels.state(LinkState.BINNED));
      case LinkFilter.Archived(boolean value) when !value -> Stream.of(Labels.ARCHIVED);
      default -> Stream.empty();
    };
  }

  private static Predicate<Entry> hasAll(List<Set<String>> required) {
    return entry -> required.stream().allMatch(entry::hasAnyOf);
  }

  /** Returns sets of labels. Every link that passes the filter has a label from each set. */
  private List<Set<String>> labels(LinkFilter filter) {
    boolean isPrivate = filter.has(LinkFilter.MarkedPrivate.class);
    if (!isPrivate && !filter.has(LinkFilter.Shareable.class)) {
      return filter.conditions().stream().flatMap(each -> labels(each).stream()).toList();
    }
    Function<String, String> label = isPrivate ? Labels::privateIn : Labels::shareableIn;
    var narrow =
        filter.conditions().stream()
            .flatMap(each -> groups(each).stream())
            .flatMap(some -> anyOf(some, label).stream())
            .toList();
    return narrow.isEmpty() ? anyOf(Set.of(Labels.ALL), label) : narrow;
  }

  /** Returns the labels of tags and domains. */
  private List<Set<String>> groups(Condition condition) {
    return switch (condition) {
      case OfDomain(Set<Integer> domains) -> anyOf(domains, Labels::domain);
      case Tagged tagged -> tagged(tagged);
      default -> List.of();
    };
  }

  private List<Set<String>> labels(Condition condition) {
    return switch (condition) {
      case Tagged tagged -> tagged(tagged);
      case SavedBy(Set<Integer> authors) when !authors.contains(0) ->
          anyOf(authors, Labels::author);
      case OwnedBy(Set<Owner> owners) when !owners.contains(Owner.NONE) ->
          anyOf(owners, Labels::owner);
      case OfDomain(Set<Integer> domains) when !domains.contains(DomainKey.DEFAULT_NUMBER) ->
          anyOf(domains, Labels::domain);
      case LinkFilter.InState(Set<LinkState> states, _) when !states.contains(LinkState.ACTIVE) ->
          anyOf(states, Labels::state);
      case WithPrefix(String prefix) when !Labels.prefix(prefix).isEmpty() ->
          List.of(Set.of(Labels.prefix(prefix)));
      case WithImportedVisits(long min) when WithImportedVisits.THRESHOLDS.contains(min) ->
          List.of(Set.of(Labels.imported(min)));
      case LinkFilter.Archived(boolean value) when value -> List.of(Set.of(Labels.ARCHIVED));
      case LinkFilter.OtherCode _ -> anyOf(Set.of(LinkState.MOVED), Labels::state);
      case Overdue _ -> anyOf(Set.of(LinkState.BINNED, LinkState.EXPIRED), Labels::state);
      case ExternalId.Prefix(String parts) -> List.of(Set.of(Labels.externalId(parts)));
      case TargetHostFilter host -> Labels.host(host.text());
      default -> List.of();
    };
  }

  private static <T> List<Set<String>> anyOf(Set<T> values, Function<T, String> label) {
    return List.of(values.stream().map(label).collect(Collectors.toSet()));
  }

  private List<Set<String>> tagged(Tagged tagged) {
    TagList known = tags.now();
    Set<String> labels = new HashSet<>();
    for (var name : tagged.names()) {
      Optional<Integer> number = known.number(name);
      if (number.isPresent()) {
        labels.add(Labels.tag(number.get()));
      } else if (tagged.all()) {
        return List.of(Set.of());
      }
    }
    return tagged.all() ? labels.stream().map(Set::of).toList() : List.of(labels);
  }
}

package gotourl.api.click;

import gotourl.api.endpoint.QueryPool;
import gotourl.api.message.ApiException;
import gotourl.click.Aggregates;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.click.Dimension;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.ReadLimits;
import gotourl.link.LinkFilter;
import gotourl.link.document.Shares;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses what one report is counted from. The embedded store always reads the selected links' own
 * clicks. A cluster takes the first of these that is possible within its {@link ReadLimits}:
 *
 * <ol>
 *   <li>the links' own clicks, if that is cheap;
 *   <li>aggregates, as an {@link Estimate};
 *   <li>the links' own clicks, if few links are selected or few were clicked;
 *   <li>the clicks of the links that the selection's aggregates name, as an estimate.
 * </ol>
 *
 * <p>Anything larger is refused, and needs a {@link ReportJob}.
 */
final class SourceChooser {

  /** The clicks to count. {@code estimate} is null if they are exactly the selected ones. */
  record Source(Links links, @Nullable Estimate estimate) {
    static Source exact(Links links) {
      return new Source(links, null);
    }

    static Source aggregated(Links links) {
      return new Source(links, Estimate.AGGREGATES);
    }
  }

  private interface Option {
    Optional<Source> attempt() throws ApiException;
  }

  private final ClickScope scope;
  private final ClickStore clicks;
  private final ReadLimits limits;
  private final QueryPool queries;
  private final ClickFilter filter;
  private final @Nullable Shares shares;

  /** The selected links. A share leaves out private links and the trash. */
  private final LinkFilter selected;

  /** The UTC days of the report. Visitors depend on clicks earlier on the same day. */
  private final Periods days;

  private final Map<ClickFilter, NamedLinks> named = new HashMap<>();
  private boolean areOwnClicksTooMany;

  /**
   * Creates a chooser.
   *
   * @param filter has the whole time range that the response covers
   * @param shares null unless the report is for a share
   */
  SourceChooser(ClickScope scope, ClickFilter filter, @Nullable Shares shares, QueryPool queries) {
    this.scope = scope;
    this.clicks = scope.totals().clicks();
    this.limits = clicks.limits();
    this.queries = queries;
    this.filter = filter;
    this.shares = shares;
    this.selected = shares != null ? shareable(scope) : scope.filter();
    this.days = Periods.one(filter.from(), filter.until()).wholeDays();
  }

  private static LinkFilter shareable(ClickScope scope) {
    LinkFilter links = scope.filter().and(LinkFilter.of(new LinkFilter.Shareable()));
    return scope.domains(true).domains().isEmpty()
        ? links
        : links.and(LinkFilter.of(scope.domains(false)));
  }

  Source forStatistics(boolean byTag) throws ApiException {
    Shares shared = shares;
    if (shared != null) {
      return first(() -> direct(false), () -> forShare(shared));
    }
    Optional<Links> sums =
        aggregates().filter(links -> !byTag || scope.tags().canUseAggregates(filter.on(links)));
    return sums.isPresent()
        ? first(
            () -> direct(false), () -> insteadOf(sums.get()), () -> sums.map(Source::aggregated))
        : first(() -> direct(filter.selectsByDetails()), this::ownClicks, this::namedInSelection);
  }

  /** Chooses the links of the click log or of a download, which aggregates cannot provide. */
  Links forClicks() throws ApiException {
    return first(() -> direct(true), this::ownClicks).links;
  }

  /** Includes links without clicks, because a live stream has to notice a link's first click. */
  Source forLiveTotals() throws ApiException {
    Optional<Links> link = scope.withoutSearch();
    if (link.isPresent()) {
      return Source.exact(link.get());
    }
    if (!clicks.hasGroups()) {
      return Source.exact(isEverything() ? Links.All.ALL : scope.search(all -> all.all(selected)));
    }
    Optional<Source> sums = aggregates().map(Source::aggregated);
    return sums.filter(source -> isOfSeveralDomains(source.links)).isPresent()
        ? first(this::fewLinks, () -> sums)
        : first(() -> sums, this::fewLinks);
  }

  /** Several domains stay exact for as long as possible, because 0.6.0 had no estimate for them. */
  private static boolean isOfSeveralDomains(Links sums) {
    return sums instanceof Aggregates some && some.publicPart().groups().size() > 1;
  }

  /** Finds the selected links, however many there are. */
  Links forJob(QueryBudget budget) throws ApiException {
    Optional<Source> known = direct(true);
    if (known.isEmpty()
        && filter.campaign().isPresent()
        && named(campaignFilter()).hasAllClicks()) {
      known = ofCampaign().map(this::retain).map(Source::exact);
    }
    if (known.isEmpty() && isEverything()) {
      known = clicks.allClicked(Integer.MAX_VALUE, budget).map(Source::exact);
    }
    return known.isPresent() ? known.get().links : scope.search(all -> all.all(selected, budget));
  }

  /** Returns whether a cluster's counters show more links than a request can read. */
  boolean isLarge() {
    return clicks.hasGroups()
        && scope.choice().code().isEmpty()
        && !scope.choice().orphans()
        && countedLinks() > limits.links();
  }

  /** Returns a lower bound of the selected links, which includes the private ones of a share. */
  long countedLinks() {
    LinkFilter links = scope.filter();
    return scope
        .access()
        .links()
        .minCount(isShare() ? links.and(LinkFilter.of(new LinkFilter.NotInTrash())) : links);
  }

  private boolean isShare() {
    return shares != null;
  }

  private Source first(Option... options) throws ApiException {
    return firstOf(options)
        .orElseThrow(() ->
            new UnsupportedQueryException(
                isShare()
                    ? "A cluster can count at most 1,000 links and aliases for this share. Select"
                        + " a shorter time range, or ask its creator to share fewer links."
                    : "In a cluster, this query can cover at most 1,000 links and aliases. Select"
                        + " fewer links, or run it as a job with stats/job or clicks/job."));
  }

  private static Optional<Source> firstOf(Option... options) throws ApiException {
    for (Option option : options) {
      Optional<Source> source = option.attempt();
      if (source.isPresent()) {
        return source;
      }
    }
    return Optional.empty();
  }

  /** Answers whatever does not depend on the number of links in a cluster. */
  private Optional<Source> direct(boolean needsDetails) throws ApiException {
    Optional<Links> links = scope.withoutSearch();
    if (links.filter(clicks::isAggregate).isPresent()) {
      int[] domains = scope.access().clicks().orphanDomains().toArray();
      return Optional.of(
          needsDetails ? Source.exact(Orphan.ofDomains(domains)) : Source.aggregated(links.get()));
    }
    if (links.isPresent() || clicks.hasGroups()) {
      return links.map(Source::exact);
    }
    return Optional.of(
        Source.exact(isEverything() ? Links.All.ALL : scope.search(all -> all.clicked(selected))));
  }

  /** Returns whether all links are selected, which includes the permanently deleted ones. */
  private boolean isEverything() {
    return selected.isEmpty() && scope.access().clicks().ofAllLinks().isPresent();
  }

  /** Returns the aggregates that match both the selection and the filter. */
  private Optional<Links> aggregates() {
    boolean isCampaign = filter.selectsOnlyCampaign() && !scope.choice().orphans();
    return scope
        .access()
        .clicks()
        .aggregate(scope.choice().tag(), scope.domain())
        .filter(links -> !filter.selectsByDetails() || (isCampaign && links instanceof Links.All));
  }

  /** Returns the links if their own clicks are to be preferred to these aggregates. */
  private Optional<Source> insteadOf(Links sums) throws ApiException {
    if (isOfSeveralDomains(sums)) {
      return fewLinks();
    }
    boolean isCampaign = filter.campaign().isPresent();
    // Once their IDs have expired, only the aggregates know the visitors of all links.
    if (!isCampaign
        && (countedLinks() > limits.cheapLinks()
            || (isEverything() && clicks.areDetailsExpired(filter.from())))) {
      return Optional.empty();
    }
    // A campaign's own aggregates are much smaller than those that prove its links complete.
    Links own = isCampaign ? campaignAggregates() : sums;
    if (named(ClickFilter.of(own)).clicks() > limits.cheapClicks()) {
      return Optional.empty();
    }
    return cheapCandidates()
        .filter(few -> few.size() <= limits.cheapLinks() && hasAtMost(limits.cheapClicks(), few))
        .map(Source::exact);
  }

  private Optional<LinkNumbers> cheapCandidates() throws ApiException {
    if (filter.campaign().isPresent()) {
      return ofCampaign().map(this::retain);
    }
    return isEverything() ? complete(ClickFilter.ALL) : scope.upTo(limits.cheapLinks(), selected);
  }

  private Aggregates campaignAggregates() {
    return Aggregates.of(LinkGroup.ofCampaign(filter.campaign().orElseThrow()));
  }

  private boolean hasAtMost(long limit, LinkNumbers links) {
    return clicks.count().total() <= limit || clicks.countWithin(links, days) <= limit;
  }

  /** A search finds no permanently deleted links, so it comes last if those are selected. */
  private Optional<Source> ownClicks() throws ApiException {
    if (areOwnClicksTooMany) {
      return Optional.empty();
    }
    Optional<Source> source =
        isEverything()
            ? firstOf(this::fewClicked, this::fewLinks)
            : firstOf(this::fewLinks, this::fewClicked);
    areOwnClicksTooMany = source.isEmpty();
    return source;
  }

  private Optional<Source> fewLinks() throws ApiException {
    return scope
        .upTo(limits.links(), selected)
        .map(links -> new Source(links, isEverything() ? Estimate.DELETED_LINKS : null));
  }

  /** Finds the selected links among all that can have a matching click, if those are few. */
  private Optional<Source> fewClicked() throws ApiException {
    return firstOf(
        this::fewNamed,
        () ->
            read(queries.query(scope.call(), budget -> clicks.allClicked(limits.links(), budget))));
  }

  private Optional<Source> fewNamed() throws ApiException {
    Optional<LinkNumbers> links = ofCampaign();
    return read(links.isPresent() ? links : complete(ClickFilter.ALL));
  }

  /** Misses a link that was not clicked while it had the selected tag or domain. */
  private Optional<Source> namedInSelection() throws ApiException {
    Optional<Links> sums =
        scope
            .choice()
            .tag()
            .<Links>map(scope.totals()::aggregates)
            .or(() -> scope.access().clicks().aggregate(Optional.empty(), scope.domain()));
    return sums.isEmpty()
        ? Optional.empty()
        : read(complete(ClickFilter.of(sums.get())))
            .map(source -> new Source(source.links, Estimate.ADDED_LINKS));
  }

  /** Reads the selected ones of some links, unless their clicks call for a job. */
  private Optional<Source> read(Optional<LinkNumbers> candidates) {
    boolean hasNoLimit = isShare() || (isEverything() && !isLarge());
    return candidates
        .map(this::retain)
        .filter(links -> hasNoLimit || hasAtMost(limits.clicks(), links))
        .map(Source::exact);
  }

  private LinkNumbers retain(LinkNumbers candidates) {
    LinkFilter links = selected.and(LinkFilter.PRIMARY_CODES);
    return isEverything()
        ? candidates
        : scope.retain(
            candidates, link -> scope.access().links().canAccess(link) && links.passes(link));
  }

  /** Returns all links with clicks of the selected campaign, if its aggregates name them. */
  private Optional<LinkNumbers> ofCampaign() throws ApiException {
    return filter.campaign().isEmpty() ? Optional.empty() : complete(campaignFilter());
  }

  private ClickFilter campaignFilter() {
    return ClickFilter.ALL.with(
        Map.of(Dimension.UTM_CAMPAIGN, Set.of(filter.campaign().orElseThrow())));
  }

  private Optional<LinkNumbers> complete(ClickFilter sums) throws ApiException {
    return Optional.of(named(sums))
        .filter(links -> links.isComplete() && !links.mayLackClicks())
        .map(NamedLinks::numbers);
  }

  private NamedLinks named(ClickFilter sums) throws ApiException {
    NamedLinks links = named.get(sums);
    if (links == null) {
      links = queries.query(scope.call(), budget -> NamedLinks.read(clicks, sums, days, budget));
      named.put(sums, links);
    }
    return links;
  }

  private Optional<Source> forShare(Shares shared) throws ApiException {
    Optional<Aggregates> whole =
        aggregates().map(links -> links instanceof Aggregates some ? some : campaignAggregates());
    return whole.isEmpty()
        ? firstOf(this::ownClicks, this::namedInSelection)
        : firstOf(() -> insteadOf(whole.get()), () -> shareParts(shared, whole.get()));
  }

  /** Leaves out the private part of aggregates, unless all its links have become public. */
  private Optional<Source> shareParts(Shares shared, Aggregates whole) throws ApiException {
    NamedLinks apart = named(ClickFilter.of(whole.privatePart()));
    Option publicPart = () -> share(shared, whole.publicPart(), apart);
    if (retain(apart.numbers()).size() == 0) {
      return publicPart.attempt();
    }
    if (areAllSelected(apart)) {
      return share(shared, whole, apart);
    }
    SharePrivacy privacy = new SharePrivacy(scope, shared, apart);
    return firstOf(
        this::ownClicks,
        this::namedInSelection,
        () -> privacy.hasOnlyPublicLinks() ? share(shared, whole, apart) : Optional.empty(),
        publicPart);
  }

  private boolean areAllSelected(NamedLinks links) {
    return links.hasAllClicks() && retain(links.numbers()).equals(links.numbers());
  }

  /**
   * Aggregates keep the clicks of links that went to the trash or became private later. A large
   * share may count the former, but never the latter.
   */
  private Optional<Source> share(Shares shared, Aggregates open, NamedLinks privatePart)
      throws ApiException {
    Optional<Source> sums = Optional.of(Source.aggregated(open));
    NamedLinks links = named(ClickFilter.of(open).with(filter.values()));
    if (!open.isOfTag() && areAllSelected(links)) {
      return sums;
    }
    // Tags are often added after the clicks, so the links that a tag names are a last resort.
    boolean triesNamed = !open.isOfTag() && (links.isComplete() || filter.campaign().isPresent());
    SharePrivacy privacy = new SharePrivacy(scope, shared, links);
    return firstOf(
        () -> triesNamed ? firstOf(this::fewNamed, this::namedInSelection) : Optional.empty(),
        () -> (isLarge() ? privacy.isEvident() : privacy.hidesNoLink()) ? sums : Optional.empty(),
        this::ownClicks,
        this::namedInSelection,
        () -> privacy.holdsByCount(privatePart, days) ? sums : Optional.empty());
  }
}

package gotourl.api.link;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ClickDays;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.RequestField;
import gotourl.api.message.StoreFailures;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonObject;
import gotourl.link.Cursor;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.CreatedBetween;
import gotourl.link.LinkFilter.Tagged;
import gotourl.link.LinkState;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.ShortUrls;
import gotourl.link.TagName;
import gotourl.link.TextFilter;
import gotourl.link.UnreachableException;
import gotourl.link.domain.NamedDomain;
import gotourl.link.ranking.RankCursor;
import gotourl.link.ranking.RankCursor.Measure;
import gotourl.link.service.LinkService;
import gotourl.transfer.JobSummary;
import gotourl.transfer.Jobs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parsed query parameters of a list request. {@link ListParameter} sets the fields. */
final class ListQuery {

  int limit = ListParameter.DEFAULT_LIMIT;
  Order order = Order.NEWEST;
  @Nullable Measure rankedBy;
  int days;
  int job;
  ZoneId zone = ClickDays.DEFAULT_ZONE;
  @Nullable String cursor;
  @Nullable TextFilter search;
  @Nullable String codePrefix;
  @Nullable String domain;
  final Set<TagName> tags = new HashSet<>();
  boolean allTags;
  Instant createdAfter = Instant.MIN;
  Instant createdBefore = Instant.MAX;
  Set<LinkState> states = Set.of();
  boolean wantsTotal;
  JsonObject<LinkView> fields = LinkJson.LINK;
  @Nullable Boolean groupsCodes;
  boolean completesUrls;
  @Nullable Boolean isBroken;
  @Nullable String owner;

  /** The conditions that each need only the text of one parameter. */
  final List<LinkFilter.Condition> simpleConditions = new ArrayList<>();

  private ListQuery() {}

  /**
   * A validated request for a page of links.
   *
   * @param ranked the start of the page if it is sorted by clicks or visits; otherwise empty
   * @param days the days for which each link's daily clicks are shown
   * @param wantsTotal whether the response is to include the number of links on all pages
   * @param fields the fields that each link has in the response
   */
  record Listing(
      ListRequest request,
      Optional<RankCursor> ranked,
      Optional<ClickDays> days,
      boolean wantsTotal,
      JsonObject<LinkView> fields) {}

  /** Reads a request for a page of links. */
  static Listing read(RoutedCall call, ShortUrls urls, Jobs jobs) throws ApiException {
    FieldErrors faults = new FieldErrors();
    ListQuery query = read(call, faults);
    Optional<NamedDomain> domain = domain(query.domain, call.access(), faults);
    LinkFilter ofOwner = query.ownerFilter(new OwnerText(call.access()), faults);
    if (query.job != 0) {
      query.addJobCondition(jobs, call.access(), faults);
    }
    Optional<RankCursor> ranked =
        Optional.ofNullable(query.rankedBy).map(measure -> query.fromRank(measure, faults));
    Cursor from = ranked.isPresent() ? Cursor.start(query.order) : query.from(faults);
    faults.throwIfAny();
    return new Listing(
        new ListRequest(
            from, query.limit, query.filter(call.access().links(), domain, urls).and(ofOwner)),
        ranked,
        query.clickDays(),
        query.wantsTotal,
        query.fields);
  }

  /** Reads the {@code days} and {@code zone} parameters of a request for a single link. */
  static Optional<ClickDays> days(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    ListQuery query = read(call, faults);
    faults.throwIfAny();
    return query.clickDays();
  }

  private Optional<ClickDays> clickDays() {
    return days == 0 ? Optional.empty() : Optional.of(new ClickDays(days, zone));
  }

  private LinkFilter ownerFilter(OwnerText owners, FieldErrors faults) {
    try {
      return owner == null
          ? LinkFilter.ALL
          : LinkFilter.of(new LinkFilter.OwnedBy(owners.parseFilter(owner)));
    } catch (InvalidValueException invalid) {
      String name = ListParameter.OWNER.label();
      faults.add(FieldError.shape(name, invalid.reason()));
      return LinkFilter.ALL;
    }
  }

  private void addJobCondition(Jobs jobs, CallerAccess access, FieldErrors faults)
      throws ApiException {
    try {
      JobSummary seen = jobs.find(job).filter(access.jobs()::sees).orElse(null);
      Optional<LinkFilter.Condition> imported =
          seen == null ? Optional.empty() : jobs.importedBy(seen);
      String reason = "must be a recent, successful import of at most 100,000 rows";
      imported.ifPresentOrElse(
          simpleConditions::add,
          () -> faults.add(FieldError.shape(ListParameter.JOB.label(), reason)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (UnreachableException e) {
      throw new ApiException(StoreFailures.unreachable(e));
    }
  }

  /** Returns the domain whose links are listed, or empty for all domains. */
  static Optional<NamedDomain> domain(
      @Nullable String domain, CallerAccess access, FieldErrors faults) {
    if (domain == null) {
      return Optional.empty();
    }
    Optional<NamedDomain> found = access.findDomain(domain);
    if (found.isEmpty()) {
      faults.add(FieldError.shape(ListParameter.DOMAIN.label(), "is not a domain of this server"));
    }
    return found;
  }

  static ListQuery read(RoutedCall call, FieldErrors faults) throws ApiException {
    ListQuery query = new ListQuery();
    RequestField.readInto(query, call, call.declared(ListParameter.class), faults);
    return query;
  }

  /** Parses the cursor. The sort order must be read first, because cursors depend on it. */
  Cursor from(FieldErrors faults) {
    if (cursor != null) {
      switch (Cursor.parse(order, cursor)) {
        case Cursor.Valid(Cursor place) -> {
          return place;
        }
        case Cursor.Invalid(Cursor.Fault fault) ->
            faults.add(
                FieldError.shape(ListParameter.CURSOR.label(), "is invalid: " + fault.message()));
      }
    }
    return Cursor.start(order);
  }

  private RankCursor fromRank(Measure measure, FieldErrors faults) {
    if (cursor == null) {
      return RankCursor.start(measure);
    }
    return RankCursor.parse(measure, cursor)
        .orElseGet(() -> {
          faults.add(
              FieldError.shape(
                  ListParameter.CURSOR.label(),
                  "is invalid: it does not belong to a list sorted by " + measure.label()));
          return RankCursor.start(measure);
        });
  }

  /** Returns whether each link has one row. A code can be moved or in the trash on its own. */
  boolean isGrouped() {
    return groupsCodes == null
        ? !states.contains(LinkState.MOVED) && !states.contains(LinkState.BINNED)
        : groupsCodes;
  }

  /** Builds the filter. Links in the trash are excluded unless the state parameter selects them. */
  private LinkFilter filter(LinkService links, Optional<NamedDomain> named, ShortUrls urls) {
    List<LinkFilter.Condition> conditions = new ArrayList<>();
    boolean isGrouped = isGrouped() || rankedBy != null;
    if (isGrouped) {
      conditions.add(new LinkFilter.PrimaryCode());
    }
    if (search != null) {
      TextFilter text = search.withShortUrls(urls);
      conditions.add(
          links
              .lookup()
              .extend(
                  isGrouped ? text.withOtherCodes(links.restrictions()) : text,
                  named,
                  completesUrls));
    }
    if (codePrefix != null) {
      conditions.add(new LinkFilter.WithPrefix(codePrefix));
    }
    if (!tags.isEmpty()) {
      conditions.add(new Tagged(tags, allTags));
    }
    conditions.addAll(simpleConditions);
    if (!createdAfter.equals(Instant.MIN) || !createdBefore.equals(Instant.MAX)) {
      conditions.add(new CreatedBetween(createdAfter, createdBefore));
    }
    if (isBroken != null) {
      conditions.add(links.brokenLinks().condition(isBroken));
    }
    named.ifPresent(each -> conditions.add(new LinkFilter.OfDomain(each.number())));
    conditions.add(
        states.isEmpty()
            ? new LinkFilter.NotInTrash()
            : new LinkFilter.InState(states, links.states()));
    return new LinkFilter(conditions);
  }
}

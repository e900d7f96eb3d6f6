package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;

import gotourl.access.Scope;
import gotourl.api.Api.Services;
import gotourl.api.endpoint.QueryMemory.Reservation;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.StoreFailures;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.Count;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.compat.ListedLinks;
import gotourl.compat.NativeReply;
import gotourl.json.JsonTree;
import gotourl.link.LinkFilter;
import gotourl.link.TagName;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.ranking.LinkSelection;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists, counts and deletes visits.
 *
 * <p>For a key without limits, the visits of deleted links stay in the overview and in the list of
 * all visits. Deleting a link's visits keeps its imported total.
 */
record VisitsResource(ListResponses lists) {
  /** The orphan types of Shlink. Goto does not tell other paths from unknown short codes. */
  private static final List<String> ORPHAN_TYPES =
      List.of(VisitJson.BASE_URL, VisitJson.INVALID_SHORT_URL, "regular_404");

  /** Selects the links whose visits are listed, and reserves the memory for their numbers. */
  private interface Selection {
    Links select(Reservation memory) throws ApiException;
  }

  @Nullable ApiResponse ofLink(ShlinkCall call) throws ApiException, IOException {
    ShortUrlName name = ShortUrlName.of(call);
    var _ = name.read(call);
    return list(call, _ -> call.services().clicks().numbers(name.stored(call)));
  }

  @Nullable ApiResponse ofTag(ShlinkCall call) throws ApiException, IOException {
    String text = call.variable("tag");
    if (!(TagName.parse(text) instanceof TagName.Valid(TagName tag))) {
      throw ShlinkTagsResource.notFound(text);
    }
    LinkFilter tagged = LinkFilter.of(new LinkFilter.Tagged(Set.of(tag), false));
    return list(
        call,
        memory -> {
          if (!call.tags().exists(tag, call::watch)) {
            throw ShlinkTagsResource.notFound(text);
          }
          return select(call, tagged.and(inDomain(call)), memory);
        });
  }

  @Nullable ApiResponse ofDomain(ShlinkCall call) throws ApiException, IOException {
    String name = call.variable("domain");
    Optional<NamedDomain> domain = call.findDomain(name);
    // The default domain always exists, so a key of another domain gets an empty list.
    if (domain.isEmpty() && !name.equals(DomainKey.DEFAULT_NAME)) {
      throw ShlinkProblem.DOMAIN_NOT_FOUND.exception(
          "There is no domain named \"" + name + "\".", object("authority", name));
    }
    LinkFilter filter = LinkFilter.of(LinkSearch.in(domain));
    return list(call, memory -> select(call, filter, memory));
  }

  @Nullable ApiResponse ofAllLinks(ShlinkCall call) throws ApiException, IOException {
    LinkFilter filter = inDomain(call);
    return list(
        call,
        memory ->
            filter.isEmpty() && !call.isCluster()
                ? selectAll(call, memory)
                : select(call, filter, memory));
  }

  @Nullable ApiResponse orphans(ShlinkCall call) throws ApiException, IOException {
    Optional<String> type = call.query().oneOf("type", ORPHAN_TYPES);
    Optional<LinkFilter.OfDomain> domain = LinkSearch.inDomain(call);
    return list(call, _ -> orphanNumbers(call, domain, type));
  }

  private static LinkFilter inDomain(ShlinkCall call) throws ApiException {
    return LinkSearch.inDomain(call).map(domain -> LinkFilter.of(domain)).orElse(LinkFilter.ALL);
  }

  private @Nullable ApiResponse list(ShlinkCall call, Selection selection)
      throws ApiException, IOException {
    Paging paging = Paging.of(call.query(), Paging.ALL);
    DateRange range = DateRange.of(call.query());
    Audience audience = call.query().flag("excludeBots") ? Audience.PEOPLE : Audience.ALL;
    return lists.send(
        call,
        "visits",
        paging,
        VisitListing.batchBytes(paging),
        () -> {
          Reservation memory = call.services().queries().reservation(call.request());
          try {
            ClickFilter filter =
                ClickFilter.of(selection.select(memory))
                    .by(audience)
                    .between(range.from(), range.until());
            return new VisitListing(filter).open(call, paging, memory::close);
          } catch (ApiException | RuntimeException e) {
            memory.close();
            throw e;
          }
        });
  }

  private static Links selectAll(ShlinkCall call, Reservation memory) throws ApiException {
    Optional<Links> all = call.services().visibleClicks().ofAllLinks();
    return all.isPresent() ? all.get() : select(call, LinkFilter.ALL, memory);
  }

  /** Selects the accessible links outside the trash that pass a filter. */
  private static Links select(ShlinkCall call, LinkFilter filter, Reservation memory)
      throws ApiException {
    Services services = call.services();
    LinkSelection selection =
        new LinkSelection(services.links(), services.clicks(), call::watch, memory::tryAdd);
    LinkFilter listed = filter.and(ListedLinks.FILTER);
    return switch (call.isCluster() ? selection.few(listed) : selection.clicked(listed)) {
      case LinkSelection.Selected(LinkNumbers numbers) -> numbers;
      case LinkSelection.SearchFailed(var why) -> throw StoreFailures.failure(why);
      case LinkSelection.NoMemory _ -> throw QueryPool.busy();
    };
  }

  private static LinkNumbers orphanNumbers(
      ShlinkCall call, Optional<LinkFilter.OfDomain> domain, Optional<String> type)
      throws ApiException {
    int[] domains =
        call.services()
            .visibleClicks()
            .orphanDomains()
            .filter(number -> domain.isEmpty() || domain.get().domains().contains(number))
            .toArray();
    return LinkNumbers.of(
        Orphan.ofDomains(domains).stream()
            .filter(number -> type.isEmpty() || type.get().equals(VisitJson.orphanType(number)))
            .toArray());
  }

  static ApiResponse overview(ShlinkCall call) throws ApiException {
    ClickStore clicks = call.services().clicks().clicks();
    Count ofLinks;
    try (Reservation memory = call.services().queries().reservation(call.request())) {
      ofLinks = clicks.count(selectAll(call, memory));
    }
    ClickFilter orphans = ClickFilter.of(orphanNumbers(call, Optional.empty(), Optional.empty()));
    long bots = new VisitListing(orphans.by(Audience.BOTS)).count(call);
    Count ofOrphans =
        new Count(bots + new VisitListing(orphans.by(Audience.PEOPLE)).count(call), bots);
    return ShlinkJson.ok(
        object(
            "visits",
            object(
                "nonOrphanVisits", ShlinkJson.visitsSummary(ofLinks),
                "orphanVisits", ShlinkJson.visitsSummary(ofOrphans))));
  }

  static ApiResponse deleteOfLink(ShlinkCall call) throws ApiException {
    ShortUrlName name = ShortUrlName.of(call);
    var _ = name.toChange(call);
    NativeReply reply =
        name.check(delete(call, name.parameters(new Parameter("code", name.code()))));
    return deleted(call, JsonTree.count(reply.json(), "deleted"));
  }

  static ApiResponse deleteOrphans(ShlinkCall call) throws ApiException {
    call.client().require(Scope.WRITE);
    NativeReply reply = delete(call, List.of(new Parameter("orphans", "true")));
    return deleted(call, JsonTree.count(reply.orThrow(), "deleted"));
  }

  private static NativeReply delete(ShlinkCall call, List<Parameter> selection) {
    return call.client().call("DELETE", List.of("clicks"), selection, Map.of(), null);
  }

  private static ApiResponse deleted(ShlinkCall call, long count) {
    return call.allows(Scope.READ)
        ? ShlinkJson.ok(object("deletedVisits", count))
        : ShlinkJson.noContent();
  }
}

package gotourl.api.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ClickDays;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.click.ClickStore;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonObject;
import gotourl.link.Aliases;
import gotourl.link.BrokenLinks;
import gotourl.link.CodeNames;
import gotourl.link.CreationStart;
import gotourl.link.Cursor;
import gotourl.link.Edited;
import gotourl.link.Link;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Recalled;
import gotourl.link.LinkStore.Reserved;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Taken;
import gotourl.link.LinkStore.TooManyCodes;
import gotourl.link.LinkStore.Total;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.Removal;
import gotourl.link.ShortUrls;
import gotourl.link.Shortened;
import gotourl.link.Warning;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkValues;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.LinkRanking;
import gotourl.link.ranking.RankCursor;
import gotourl.link.rule.KnownPlaces;
import gotourl.link.service.UrlGuard;
import gotourl.owner.OwnerDirectory;
import gotourl.text.Plural;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Maps the results of domain operations to HTTP responses. */
final class ResultMapper {

  /** The retry delay when no unused short code was found. A retry is likely to succeed. */
  private static final int NO_CODE_RETRY_SECONDS = 1;

  /** The retry delay while a request with the same idempotency key is still being saved. */
  private static final int RETRY_SECONDS = 1;

  /** The optional parts of a page: each link's fields and daily clicks, and the number of links. */
  record PageExtras(JsonObject<LinkView> fields, Optional<ClickDays> days, Optional<Total> total) {}

  private final ShortUrls urls;
  private final Supplier<LinkStates> states;
  private final BrokenLinks brokenLinks;
  private final LinkClicks totals;
  private final OwnerDirectory owners;
  private final KnownPlaces places;

  ResultMapper(
      ShortUrls urls,
      Supplier<LinkStates> states,
      BrokenLinks brokenLinks,
      LinkClicks totals,
      OwnerDirectory owners,
      KnownPlaces places) {
    this.urls = urls;
    this.states = states;
    this.brokenLinks = brokenLinks;
    this.totals = totals;
    this.owners = owners;
    this.places = places;
  }

  /** Prepares links for a response of any API, without what the caller may not see. */
  List<LinkView> views(List<Link> links, Optional<ClickDays> days, CallerAccess access) {
    return views(links, true, days, access);
  }

  private List<LinkView> views(
      List<Link> links, boolean hasClicks, Optional<ClickDays> days, CallerAccess access) {
    List<Link> shown = links.stream().map(access::shown).toList();
    LinkValues values =
        new LinkValues(urls, states.get(), codeNames(access), access.links()::linkOf);
    return LinkView.of(shown, values, access.links(), brokenLinks, owners, totals, hasClicks, days);
  }

  private CodeNames codeNames(CallerAccess access) {
    return new CodeNames(number -> urls.domains().current().of(number).filter(access::seesDomain));
  }

  ApiResponse of(Link link, Optional<ClickDays> days, CallerAccess access) {
    return shown(200, link, days, access);
  }

  private ApiResponse shown(int status, Link link, CallerAccess access) {
    return shown(status, link, Optional.empty(), access);
  }

  /** Returns the response to a request to create a link. */
  ApiResponse of(Shortened shortened, CallerAccess access) {
    return switch (shortened) {
      case Saved(Link link) -> created(link, access);
      case Existing(Link link) -> shown(200, link, access).with("Location", location(link));
      case Edited.TargetRefused(String reason) -> refused(LinkField.LONG_URL, reason);
      case Shortened.CodeRefused(LinkKey.Fault fault) ->
          refused(LinkField.SHORT_CODE, fault.message());
      case Taken(Link holder) -> taken(holder, access);
      case Reserved(LinkKey key) -> reserved(key);
      case LinkStore.ExternalIdTaken(Link holder) -> externalIdTaken(holder, access);
      case Aliases.Refused(String reason) -> faulty(LinkField.ALIASES, reason);
      case Aliases.Taken(LinkKey alias) -> aliasTaken(alias);
      case Shortened.NoFreeCode _ ->
          Problem.later(
              Problem.NO_FREE_CODE,
              "No unused short code was found. Try again, or request a longer code.",
              NO_CODE_RETRY_SECONDS);
      case Unsaved unsaved ->
          StoreFailures.of(
              unsaved,
              "Check whether the link exists before you create it again. If the request had an "
                  + "Idempotency-Key, you can safely repeat it with the same key.");
    };
  }

  private static ApiResponse taken(Link holder, CallerAccess access) {
    return taken(
        holder.key(),
        holder.settings().trashed() && access.mayRead() && access.links().canAccess(holder)
            ? "is used by a link in the trash. Restore that link or permanently delete it."
            : "is already used by another link.");
  }

  /** A caller who cannot see the holder learns only that the ID is taken. */
  private ApiResponse externalIdTaken(Link holder, CallerAccess access) {
    String reason = "is already used by another link";
    String detail = reason + ".";
    boolean isVisible = access.mayRead() && access.links().canAccess(holder);
    if (isVisible) {
      detail =
          "is used by %s, which %s"
              .formatted(
                  urls.shortUrl(holder.key()),
                  holder.settings().trashed()
                      ? "is in the trash. To free the ID, permanently delete that link."
                      : "is a different link. Update that link, or use another ID.");
    }
    return Problem.externalIdTaken(
        "The external ID \"" + holder.metadata().externalId() + "\" " + detail,
        FieldError.value(LinkField.EXTERNAL_ID.label(), reason),
        isVisible && !holder.settings().trashed() ? urls.shortUrl(holder.key()) : null);
  }

  private static ApiResponse reserved(LinkKey key) {
    return taken(key, "is used by a link that cannot be read right now.");
  }

  private static ApiResponse taken(LinkKey key, String reason) {
    return Problem.of(
        Problem.CODE_TAKEN,
        "The code " + key.code() + " " + reason,
        List.of(FieldError.value(LinkField.SHORT_CODE.label(), "is already used by another link")));
  }

  private static ApiResponse aliasTaken(LinkKey alias) {
    String code = alias.code();
    FieldError error =
        FieldError.of(
            LinkField.ALIASES.label(),
            InvalidValueException.value(
                "must not include \"" + code + "\": it is already used by another link",
                "alias-taken",
                code));
    return Problem.of(
        Problem.CODE_TAKEN,
        "The code " + code + " is already used by another link, so it cannot be an alias.",
        List.of(error));
  }

  private ApiResponse created(Link link, CallerAccess access) {
    return shown(201, link, access).with("Location", location(link));
  }

  private String location(Link link) {
    LinkKey key = link.key();
    String path = "/" + ApiRequest.ROOT + "/links/" + segment(key);
    return urls.isInDefaultDomain(key)
        ? path
        : path + "?" + RoutedCall.DOMAIN.name() + "=" + urls.domainName(key);
  }

  /** Returns the response to a retried request. The caller handles {@link Recalled.Unknown}. */
  ApiResponse of(CreationStart begun, CallerAccess access) {
    return switch (begun) {
      case Recalled.Unknown _ ->
          throw new IllegalArgumentException("a new request has no stored response");
      case Recalled.Created(Link link) -> created(link, access).with("Idempotent-Replayed", "true");
      case CreationStart.InProgress _ ->
          Problem.later(
              Problem.RETRY_IN_HAND,
              "A request with this Idempotency-Key is still in progress. Try again in a moment.",
              RETRY_SECONDS);
      case Recalled.OtherRequest _ ->
          Problem.of(
              Problem.RETRY_KEY_REUSED,
              "This Idempotency-Key was already used with a different request. No link "
                  + "was created.");
      case Recalled.Gone _ ->
          Problem.of(
              Problem.RETRY_GONE,
              "The link that was created with this Idempotency-Key has been deleted.");
      case Unlisted unlisted -> StoreFailures.of(unlisted);
    };
  }

  ApiResponse of(Edited edited, CallerAccess access) {
    boolean mayRead = access.mayRead();
    return switch (edited) {
      case Saved(Link link) ->
          mayRead ? shown(200, link, access) : ApiResponse.empty(204).uncached();
      case Edited.TargetRefused(String reason) -> refused(LinkField.LONG_URL, reason);
      case Shortened.CodeRefused(LinkKey.Fault fault) ->
          refused(LinkField.SHORT_CODE, fault.message());
      case Taken(Link holder) -> taken(holder, access);
      case Reserved(LinkKey key) -> reserved(key);
      case LinkStore.ExternalIdTaken(Link holder) -> externalIdTaken(holder, access);
      case Aliases.Refused(String reason) -> faulty(LinkField.ALIASES, reason);
      case Aliases.Taken(LinkKey alias) -> aliasTaken(alias);
      case TooManyCodes _ ->
          faulty(
              LinkField.SHORT_CODE,
              "cannot be changed, because the link has "
                  + LinkMetadata.MAX_PREVIOUS_CODES
                  + " previous codes and aliases; permanently delete one of them first");
      case Edited.HasMoved(Link previous) ->
          Problem.of(
              Problem.MOVED,
              "The link's short code is now "
                  + codeNames(access).movedTo(previous).orElseThrow()
                  + ". Use that code to edit the link.");
      case Edited.DomainRefused(String reason) -> refused(LinkField.NEW_DOMAIN, reason);
      case Stale(Link now) -> outdated(now, mayRead);
      case Missing _ -> AccessDenied.noSuchLink();
      case Edited.NoSuchVersion _ ->
          Problem.of(
              Problem.NOT_FOUND, "This version of the link does not exist or is no longer stored.");
      case Unlisted unlisted -> StoreFailures.of(unlisted);
      case Edited.InTrash _ ->
          Problem.of(Problem.IN_BIN, "The link is in the trash. Restore it before you edit it.");
      case Edited.WouldLoseAccess _ -> access.tags().missingTag().response();
      case Edited.NotOwner _ -> AccessDenied.notOwner(mayRead);
      case Edited.OwnerRefused refused ->
          OwnerText.error(LinkField.OWNER.label(), refused.owner(), refused.reason()).response();
      case Edited.NeverValid _ -> {
        FieldErrors faults = new FieldErrors();
        LinkJson.addTimeFaults(faults);
        yield faults.response();
      }
      case Edited.TooDeepForPaths _ -> faulty(LinkField.SHORT_CODE, LinkJson.TOO_DEEP);
      case Edited.TooManyConflicts _ -> outrun();
      case Unsaved unsaved -> StoreFailures.of(unsaved);
    };
  }

  /** Returns the response to a guarded creation. */
  ApiResponse of(Shortened shortened, UrlGuard guard, CallerAccess access) {
    ApiResponse response =
        guard.hasDraft() && shortened instanceof Existing(Link draft)
            ? preview(draft, access)
            : of(shortened, access);
    return response.withWarnings(warnings(guard));
  }

  /** Shows the link of a dry run. It has no number of its own, so nothing is looked up by it. */
  private ApiResponse preview(Link draft, CallerAccess access) {
    Instant now = states.get().at();
    LinkView view =
        new LinkView(
            new Link(draft.number(), 1, draft.key(), draft.content(), now, now),
            new LinkValues(urls, new LinkStates(now, _ -> 0), codeNames(access), link -> link),
            List.of(),
            BrokenLinks.OFF,
            owners,
            new LinkClicks.Total(ClickStore.Count.NONE, Optional.empty()),
            null);
    return ApiResponse.json(200, LinkJson.LINK.toBytes(view)).uncached();
  }

  /** Returns the response to a guarded edit. */
  ApiResponse of(Edited edited, UrlGuard guard, CallerAccess access) {
    ApiResponse response = guard.isDryRun() ? binned(edited, access) : of(edited, access);
    return response.withWarnings(warnings(guard));
  }

  List<Warning> warnings(UrlGuard guard) {
    return guard.warnings(places);
  }

  ApiResponse binned(Edited edited, CallerAccess access) {
    return edited instanceof Saved ? ApiResponse.empty(204).uncached() : of(edited, access);
  }

  /**
   * Returns the response to a request to permanently delete a link.
   *
   * @param mayRead whether the client may see the link
   */
  ApiResponse of(Removal removed, boolean mayRead) {
    return switch (removed) {
      case Deleted _ -> ApiResponse.empty(204).uncached();
      case Edited.NotOwner _ -> AccessDenied.notOwner(mayRead);
      case Stale(Link now) -> outdated(now, mayRead);
      case Missing _ -> AccessDenied.noSuchLink();
      case Edited.TooManyConflicts _ -> outrun();
      case Unsaved unsaved -> StoreFailures.of(unsaved);
    };
  }

  ApiResponse of(Listed listed, PageExtras extras, CallerAccess access) {
    return switch (listed) {
      case Page page ->
          page(
              page.links(),
              page.next().map(Cursor::text),
              page.isSearchExact(),
              true,
              extras,
              access);
      case Unlisted unlisted -> StoreFailures.of(unlisted);
    };
  }

  ApiResponse of(LinkRanking.Outcome ranking, PageExtras extras, CallerAccess access) {
    return switch (ranking) {
      case LinkRanking.Ranked ranked ->
          page(
              ranked.links(),
              ranked.next().map(RankCursor::text),
              ranked.isSearchExact(),
              ranked.isExact(),
              extras,
              access);
      case LinkRanking.Refused(Unlisted why) -> StoreFailures.of(why);
    };
  }

  /**
   * Returns the response that lists the versions of a link. An empty list of versions means that
   * the link does not exist.
   */
  ApiResponse history(Listed listed, CallerAccess access) {
    return switch (listed) {
      case Page page when page.links().isEmpty() -> AccessDenied.noSuchLink();
      case Page page ->
          ApiResponse.json(
              200,
              LinkJson.HISTORY,
              new LinkJson.History(
                  views(page.links(), Optional.empty(), access),
                  page.hasReached(LinkStore.MAX_VERSIONS_BYTES)));
      case Unlisted unlisted -> StoreFailures.of(unlisted);
    };
  }

  private ApiResponse page(
      List<Link> page,
      Optional<String> next,
      boolean isSearchExact,
      boolean isOrderExact,
      PageExtras extras,
      CallerAccess access) {
    boolean hasClicks = extras.fields().writes(LinkField.CLICKS.label());
    return ApiResponse.json(
        200,
        LinkJson.page(extras.fields()),
        new LinkJson.Listing(
            views(page, hasClicks, extras.days(), access),
            next.orElse(null),
            isSearchExact,
            isOrderExact,
            extras.total()));
  }

  static ApiResponse quotaUsedUp(CallerAccess access, Duration wait) {
    return Problem.later(
        Problem.QUOTA_USED_UP,
        "The API key has reached its limit of "
            + Plural.of(access.creationsPerHour(), "new link")
            + " per hour.",
        wait.plus(Duration.ofSeconds(1)).minusNanos(1).toSeconds());
  }

  private ApiResponse shown(int status, Link link, Optional<ClickDays> days, CallerAccess access) {
    Link shown = access.mayRead() ? access.links().shown(link) : link;
    LinkView view = views(List.of(shown), days, access).getFirst();
    ApiResponse response = ApiResponse.json(status, LinkJson.LINK.toBytes(view));
    // Click counts change while the link's version stays the same, so a cached response would be
    // stale.
    return isClicked(link)
        ? response.with("ETag", EntityTags.of(link)).uncached()
        : tagged(response, link);
  }

  boolean isClicked(Link link) {
    return totals.count(link).total() > 0;
  }

  /** Returns the 304 response for a client that already has this version. */
  static ApiResponse unchanged(Link link) {
    return tagged(ApiResponse.empty(304), link);
  }

  /** Adds an entity tag. The client may cache the response but must revalidate it. */
  private static ApiResponse tagged(ApiResponse response, Link link) {
    return response.with("ETag", EntityTags.of(link)).with("Cache-Control", "private, no-cache");
  }

  static ApiResponse outdated(Link now, boolean mayRead) {
    return Problem.of(
        Problem.OUTDATED,
        mayRead
            ? "The link has changed and is now at version "
                + now.version()
                + ". Fetch it and try again."
            : "The link's version does not match the If-Match header.");
  }

  private static ApiResponse refused(LinkField field, String reason) {
    return faulty(field, "is not allowed: " + reason);
  }

  private static ApiResponse faulty(LinkField field, String reason) {
    return FieldError.value(field.label(), reason).response();
  }

  private static ApiResponse outrun() {
    return Problem.later(
        Problem.BUSY,
        "The change was not saved because of concurrent updates to this link. Try again.",
        1);
  }

  /**
   * Percent-encodes a short code as a path segment. {@link URLEncoder} would turn spaces into plus
   * signs, but short codes never contain spaces.
   */
  private static String segment(LinkKey key) {
    return URLEncoder.encode(key.code(), UTF_8);
  }
}

package gotourl.http.api;

import gotourl.access.Credential;
import gotourl.http.api.AccessScope.LinkName;
import gotourl.http.api.click.ClickDays;
import gotourl.http.api.message.AccessDenied;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.Problem;
import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.http.api.message.Schemas;
import gotourl.json.JsonTree;
import gotourl.json.JsonWriter;
import gotourl.link.Link;
import gotourl.link.LinkService;
import gotourl.link.ShortUrls;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import gotourl.owner.Owner;
import java.security.SecureRandom;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Serves {@code shares}: creates, lists and revokes the public URLs of statistics. */
final class SharesResource {

  private static final Spec CODE =
      new Spec("code", "Selects the shares of the link with this short code.", Schemas.TEXT);
  private static final Spec SHORT_CODE =
      new Spec("shortCode", nullable("The short code of the link."));
  private static final Spec DOMAIN =
      new Spec("domain", nullable("The domain of the link. Null means the default domain."));
  private static final Spec TAG = new Spec("tag", nullable("The tag, if no link is shared."));
  private static final Spec ZONE =
      new Spec("zone", nullable("The IANA time zone of the shared days. Defaults to UTC."));
  private static final Spec TAG_PARAMETER =
      new Spec("tag", "Selects the shares of this tag.", Schemas.TEXT);

  static final List<Spec> PARAMETERS = List.of(CODE, RoutedCall.DOMAIN, TAG_PARAMETER);
  static final List<Spec> REQUEST_FIELDS = List.of(SHORT_CODE, DOMAIN, TAG, ZONE);
  static final List<Spec> RESPONSE_FIELDS =
      List.of(
          new Spec("id", Schemas.TEXT),
          new Spec(
              "url",
              "{\"type\": \"string\", \"format\": \"uri\", \"description\": \"The public page. Anyone who has this URL can see the statistics.\"}"),
          SHORT_CODE,
          DOMAIN,
          new Spec("shortUrl", nullable("The short URL of the link.")),
          TAG,
          new Spec("zone", Schemas.TEXT),
          new Spec("createdAt", Schemas.TIME));

  /** Keeps one link or tag from using up the storage limit for all shares. */
  private static final int MAX_PER_SUBJECT = 20;

  private final LinkService links;
  private final Shares shares;
  private final ShortUrls urls;

  SharesResource(Shares shares, ShortUrls urls) {
    this.links = shares.links();
    this.shares = shares;
    this.urls = urls;
  }

  private static String nullable(String description) {
    return "{\"type\": [\"string\", \"null\"], \"description\": \"" + description + "\"}";
  }

  ApiResponse list(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> given = RequestField.texts(call, PARAMETERS, faults);
    faults.throwIfAny();
    if (given.keySet().equals(Set.of(TAG_PARAMETER))
        && call.credential().ownership().changesOnlyOwnLinks()) {
      return json(200, Map.of("shares", List.of())); // A member must not learn which tags exist.
    }
    Optional<Share.Subject> wanted =
        given.isEmpty()
            ? Optional.empty()
            : Optional.of(
                subject(
                    call.credential(),
                    CODE,
                    given.get(CODE),
                    given.get(RoutedCall.DOMAIN),
                    given.get(TAG_PARAMETER)));
    List<Map<String, @Nullable Object>> found = new ArrayList<>();
    for (Share share : shares.all()) {
      if (wanted.isEmpty() || isSame(wanted.get(), share.subject())) {
        members(call.credential(), share).ifPresent(found::add);
      }
    }
    return json(200, Map.of("shares", found));
  }

  /** Compares the creation times first, so that most shares need no lookup. */
  private boolean isSame(Share.Subject one, Share.Subject other) {
    if (one instanceof Share.OfLink first && other instanceof Share.OfLink second) {
      return first.created().equals(second.created())
          && shares.link(first).map(Link::key).equals(shares.link(second).map(Link::key));
    }
    return one.equals(other);
  }

  ApiResponse create(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> given = new HashMap<>();
    RequestField.read(
        ContentTypes.read(call, ContentTypes.JSON, faults),
        REQUEST_FIELDS,
        faults,
        (field, json) -> {
          if (json != null) {
            given.put(field, ApiTypes.text(json));
          }
        });
    ZoneId zone = zone(given.get(ZONE), faults);
    faults.throwIfAny();
    Share.Subject subject =
        subject(
            call.credential(),
            SHORT_CODE,
            given.get(SHORT_CODE),
            given.get(DOMAIN),
            given.get(TAG));
    if (subject instanceof Share.OfLink shared
        && shares.link(shared).filter(link -> !mayManage(call.credential(), link)).isPresent()) {
      throw AccessDenied.notOwner();
    }
    if (subject instanceof Share.OfLink shared
        && shares.link(shared).filter(shares::isShareable).isEmpty()) {
      throw new ApiException(
          FieldError.value(
                  SHORT_CODE.label(), "is a private link, whose statistics cannot be shared")
              .response());
    }
    if (shares.all().stream().filter(each -> isSame(subject, each.subject())).count()
        >= MAX_PER_SUBJECT) {
      throw new ApiException(
          Problem.NO_ROOM,
          "A link or tag can have at most " + MAX_PER_SUBJECT + " shares. Revoke one first.");
    }
    Share share = Share.create(subject, zone, links.states().at(), new SecureRandom());
    ResultMapper.requireDone(shares.save(share));
    return json(
        201,
        members(call.credential(), share)
            .orElseThrow(() -> new ApiException(ResultMapper.noSuchLink())));
  }

  private static ZoneId zone(@Nullable String text, FieldErrors faults) {
    try {
      return text == null ? ClickDays.DEFAULT_ZONE : ClickDays.zone(text);
    } catch (InvalidValueException reason) {
      reason.addTo(ZONE.label(), faults);
      return ClickDays.DEFAULT_ZONE;
    }
  }

  ApiResponse revoke(RoutedCall call) throws ApiException {
    Share share =
        shares
            .withId(call.variable("id"))
            .filter(found ->
                (ClickScope.isUnlimited(call.credential())
                        && !call.credential().ownership().changesOnlyOwnLinks())
                    || members(call.credential(), found).isPresent())
            .orElseThrow(() -> new ApiException(Problem.NOT_FOUND, "There is no such share."));
    ResultMapper.requireDone(shares.revoke(share));
    return ApiResponse.empty(204).uncached();
  }

  /** Finds the link or tag that a request names. Throws unless the caller can see all of it. */
  private Share.Subject subject(
      Credential credential,
      Spec codeField,
      @Nullable String code,
      @Nullable String domain,
      @Nullable String tag)
      throws ApiException {
    if (code != null && tag == null) {
      Link link =
          shares
              .current(
                  new AccessScope(links)
                      .link(credential, new LinkName(code, Optional.ofNullable(domain))))
              .filter(current -> canSee(credential, current))
              .orElseThrow(() -> new ApiException(ResultMapper.noSuchLink()));
      String domainName = links.domains().current().of(link.key().domain()).orElseThrow().name();
      Owner owner = credential.ownership().seesOnlyOwnLinks() ? link.owner() : Owner.NONE;
      return new Share.OfLink(domainName, link.key().code(), link.created(), owner);
    }
    if (tag == null || code != null || domain != null) {
      throw new ApiException(
          FieldError.shape(
                  codeField.label(), "or tag is required, but not both, and a tag takes no domain")
              .response());
    }
    if (!(TagName.parse(tag) instanceof TagName.Valid(TagName name))) {
      throw noSuchTag();
    }
    AccessDenied.requireAllOwners(credential);
    if (!canSee(credential, name)) {
      throw AccessDenied.limited();
    }
    return links.tags().all().stream()
        .map(TagStore.Tag::name)
        .filter(name::equals)
        .findFirst()
        .map(Share.OfTag::new)
        .orElseThrow(SharesResource::noSuchTag);
  }

  private static ApiException noSuchTag() {
    return new ApiException(Problem.NOT_FOUND, "There is no such tag.");
  }

  private boolean canSee(Credential credential, Link link) {
    return new AccessScope(links).withinDomains(credential).canAccess(link);
  }

  private boolean mayManage(Credential credential, Link link) {
    return new AccessScope(links).withinDomains(credential).mayChange(link);
  }

  private static boolean canSee(Credential credential, TagName tag) {
    Set<TagName> own = AccessScope.tags(credential);
    return credential.limits().domains().isEmpty()
        && !credential.ownership().changesOnlyOwnLinks()
        && (own.isEmpty() || own.contains(tag));
  }

  /** Returns a share as JSON, or empty if its subject is deleted or the caller cannot share it. */
  private Optional<Map<String, @Nullable Object>> members(Credential credential, Share share) {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    RESPONSE_FIELDS.forEach(field -> members.put(field.label(), null));
    members.put("id", share.id());
    // The token is in the fragment, which browsers send neither to servers nor in a Referer.
    members.put("url", urls.base().url() + "/-/#/shared?token=" + share.token());
    members.put("zone", share.zone().getId());
    members.put("createdAt", share.created());
    return switch (share.subject()) {
      case Share.OfTag(TagName tag) -> {
        members.put(TAG.label(), tag.text());
        yield canSee(credential, tag) ? Optional.of(members) : Optional.empty();
      }
      case Share.OfLink shared -> {
        Optional<Link> link = shares.link(shared).filter(found -> mayManage(credential, found));
        link.map(Link::key)
            .ifPresent(key -> {
              members.put(SHORT_CODE.label(), key.code());
              members.put(
                  DOMAIN.label(), urls.isInDefaultDomain(key) ? null : urls.domainName(key));
              members.put("shortUrl", urls.shortUrl(key));
            });
        yield link.map(_ -> members);
      }
    };
  }

  private static ApiResponse json(int status, Object tree) {
    return ApiResponse.json(status, JsonWriter.bytes(out -> JsonTree.write(out, tree))).uncached();
  }
}

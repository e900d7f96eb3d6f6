package gotourl.api.click;

import static gotourl.json.JsonObject.Order.AS_SENT;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;
import static gotourl.json.JsonType.URL;

import gotourl.access.Scope;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ClickDays;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.Spec;
import gotourl.api.message.StoreFailures;
import gotourl.click.Click;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import gotourl.link.Link;
import gotourl.link.PasswordHash;
import gotourl.link.ShortUrls;
import gotourl.link.TagName;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.document.Presentation;
import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import gotourl.link.domain.NamedDomain;
import java.security.SecureRandom;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves {@code shares}: creates, lists and revokes the public URLs of statistics. */
final class SharesResource {

  private static final Spec CODE =
      new Spec("code", "Selects the shares of the link with this short code.", JsonType.TEXT);

  private static final Spec TAG_PARAMETER =
      new Spec("tag", "Selects the shares of this tag.", JsonType.TEXT);

  private static final Spec CAMPAIGN_PARAMETER =
      new Spec("utmCampaign", "Selects the shares of this campaign.", JsonType.TEXT);

  static final List<Spec> PARAMETERS =
      List.of(CODE, RoutedCall.DOMAIN, TAG_PARAMETER, CAMPAIGN_PARAMETER);

  /** The limit on the shares of one subject that have the same creator. */
  private static final int MAX_PER_SUBJECT = 20;

  private final Shares shares;
  private final ShortUrls urls;
  private final SharePasswords passwords;

  SharesResource(Shares shares, SharePasswords passwords, ShortUrls urls) {
    this.passwords = passwords;
    this.shares = shares;
    this.urls = urls;
  }

  ApiResponse list(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> given = RequestField.texts(call, PARAMETERS, faults);
    faults.throwIfAny();
    List<View> found =
        selected(call.access(), given).stream()
            .flatMap(share -> view(call.access(), share).stream())
            .toList();
    return ApiResponse.json(200, Json.LIST, found);
  }

  private List<Share> selected(CallerAccess access, Map<Spec, String> given) throws ApiException {
    if (given.isEmpty()) {
      return shares.all();
    }
    String tag = given.get(TAG_PARAMETER);
    if (tag != null && given.size() == 1) {
      return access.shares().withTag(tag);
    }
    Share.Subject wanted =
        subject(
            access,
            CODE.name(),
            given.get(CODE),
            given.get(RoutedCall.DOMAIN),
            tag,
            given.get(CAMPAIGN_PARAMETER));
    return shares.all().stream().filter(share -> isSame(wanted, share.subject())).toList();
  }

  /** Compares the creation times first, so that most shares need no lookup. */
  private boolean isSame(Share.Subject one, Share.Subject other) {
    if (one instanceof Share.OfLink first && other instanceof Share.OfLink second) {
      return first.created().equals(second.created())
          && shares
              .linkOfAnyOwner(first)
              .map(Link::key)
              .equals(shares.linkOfAnyOwner(second).map(Link::key));
    }
    return one.equals(other);
  }

  ApiResponse create(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    RequestValues body =
        Json.NEW_SHARE.read(
            ContentTypes.read(call, ContentTypes.JSON, faults), new RequestValues(), faults);
    ZoneId zone = zone(body.find(Json.ZONE).orElse(null), faults);
    Presentation presentation = presentation(body, faults);
    Optional<String> password = body.find(Json.PASSWORD);
    if (password.isPresent() && !PasswordHash.isPassword(password.get())) {
      faults.add(
          FieldError.value(
              Json.PASSWORD.name(),
              "must be 1 to " + PasswordHash.MAX_PASSWORD_CHARS + " characters long"));
    }
    faults.throwIfAny();
    Share.Subject subject =
        subject(
            call.access(),
            Json.SHORT_CODE.name(),
            body.find(Json.SHORT_CODE).orElse(null),
            body.find(Json.DOMAIN).orElse(null),
            body.find(Json.TAG).orElse(null),
            body.find(Json.CAMPAIGN).orElse(null));
    if (subject instanceof Share.OfDomain shared && shares.publicDomain(shared).isEmpty()) {
      throw new ApiException(
          FieldError.value(
                  Json.DOMAIN.name(), "is a private domain, whose statistics cannot be shared")
              .response());
    }
    if (subject instanceof Share.OfLink shared
        && shares.link(shared).filter(link -> !call.access().links().mayChange(link)).isPresent()) {
      throw AccessDenied.notOwner();
    }
    if (subject instanceof Share.OfLink shared
        && shares.link(shared).filter(shares::isShareable).isEmpty()) {
      throw new ApiException(
          FieldError.value(
                  Json.SHORT_CODE.name(), "is a private link, whose statistics cannot be shared")
              .response());
    }
    CallerAccess access = call.access();
    Share.Creator creator =
        Share.Creator.of(access.user(), access.author(), call.credential().name());
    Optional<PasswordHash> hash =
        password.isEmpty() ? Optional.empty() : Optional.of(passwords.hash(password.get()));
    Share share =
        Share.create(
            subject,
            zone,
            presentation,
            hash,
            creator,
            access.links().states().at(),
            new SecureRandom());
    if (shares.all().stream()
            .filter(share::hasSameCreatorAs)
            .filter(each -> isSame(subject, each.subject()))
            .count()
        >= MAX_PER_SUBJECT) {
      throw new ApiException(
          Problem.NO_ROOM,
          "You can create at most "
              + MAX_PER_SUBJECT
              + " shares of a link, tag, campaign or domain. Revoke one first.");
    }
    StoreFailures.requireDone(shares.save(share, access.allowance()));
    return ApiResponse.json(
        201,
        Json.SHARE,
        view(call.access(), share).orElseThrow(() -> new ApiException(AccessDenied.noSuchLink())));
  }

  private static Presentation presentation(RequestValues body, FieldErrors faults) {
    String name = body.find(Json.NAME).orElse("").strip();
    if (name.length() > Presentation.MAX_NAME_CHARS
        || name.chars().anyMatch(Character::isISOControl)) {
      faults.add(
          FieldError.value(
              Json.NAME.name(),
              "must be one line of at most " + Presentation.MAX_NAME_CHARS + " characters"));
    }
    Optional<String> period = body.find(Json.PERIOD);
    if (period.isPresent() && !Presentation.isPeriod(period.get())) {
      faults.add(FieldError.value(Json.PERIOD.name(), "must be " + Json.PERIODS));
    }
    return new Presentation(name, period.orElse(""));
  }

  private static ZoneId zone(@Nullable String text, FieldErrors faults) {
    try {
      return text == null ? ClickDays.DEFAULT_ZONE : ClickDays.zone(text);
    } catch (InvalidValueException reason) {
      reason.addTo(Json.ZONE.name(), faults);
      return ClickDays.DEFAULT_ZONE;
    }
  }

  ApiResponse revoke(RoutedCall call) throws ApiException {
    Share share =
        shares
            .withId(call.variable("id"))
            .filter(found -> call.access().shares().manages(found.subject()))
            .orElseThrow(() -> new ApiException(Problem.NOT_FOUND, "There is no such share."));
    StoreFailures.requireDone(shares.revoke(share));
    return ApiResponse.empty(204).uncached();
  }

  /** Finds the subject that a request names. Throws unless the caller can see all of it. */
  private Share.Subject subject(
      CallerAccess access,
      String codeField,
      @Nullable String code,
      @Nullable String domain,
      @Nullable String tag,
      @Nullable String campaign)
      throws ApiException {
    if (campaign != null) {
      if (code != null || domain != null || tag != null) {
        throw new ApiException(
            FieldError.shape(
                    Json.CAMPAIGN.name(), "cannot be combined with a link, a domain or a tag")
                .response());
      }
      return campaign(access, campaign);
    }
    if (domain != null && code == null && tag == null) {
      return access.shares().ofDomain(domain);
    }
    if (code != null && tag == null) {
      Link link =
          shares
              .current(access.link(new LinkName(code, Optional.ofNullable(domain))))
              .orElseThrow(() -> new ApiException(AccessDenied.noSuchLink()));
      String domainName = urls.domains().current().of(link.key().domain()).orElseThrow().name();
      return access.shares().ofLink(link, domainName);
    }
    if (tag == null || code != null || domain != null) {
      throw new ApiException(
          FieldError.shape(
                  codeField,
                  "or a tag, campaign or domain is required, and a tag takes no short code or domain")
              .response());
    }
    return access.shares().ofTag(tag);
  }

  private static Share.OfCampaign campaign(CallerAccess access, String name) throws ApiException {
    Share.OfCampaign subject = access.shares().ofCampaign(name);
    if (name.isBlank() || name.codePointCount(0, name.length()) > Click.Campaign.MAX_CHARS) {
      throw new ApiException(
          FieldError.value(
                  Json.CAMPAIGN.name(),
                  "must have 1 to " + Click.Campaign.MAX_CHARS + " characters")
              .response());
    }
    return subject;
  }

  /** Returns a share to show, or empty if the caller cannot manage it. */
  private Optional<View> view(CallerAccess access, Share share) {
    if (!access.shares().manages(share.subject())) {
      return Optional.empty();
    }
    // Only admins can list API keys.
    String creatorName =
        share.creator().isKey() && !access.allows(Scope.ADMIN) ? "" : share.creator().name();
    boolean isAllowed = !shares.exceedsCreatorsDomains(share);
    return Optional.of(
        switch (share.subject()) {
          case Share.OfTag(TagName tag) ->
              new View(share, urls, null, tag.text(), isAllowed, creatorName);
          case Share.OfCampaign _ -> new View(share, urls, null, null, isAllowed, creatorName);
          case Share.OfDomain shared -> {
            boolean isActive = isAllowed && shares.publicDomain(shared).isPresent();
            yield new View(share, urls, null, null, isActive, creatorName);
          }
          case Share.OfLink shared -> {
            Optional<Link> link = shares.linkOfAnyOwner(shared);
            boolean isActive =
                isAllowed && link.filter(found -> shares.isActive(shared, found)).isPresent();
            yield new View(
                share, urls, link.map(Link::key).orElse(null), null, isActive, creatorName);
          }
        });
  }

  /**
   * A share, with the current key of its link or the name of its tag. It has neither for a campaign
   * or a domain, or if its link has been deleted.
   */
  record View(
      Share share,
      ShortUrls urls,
      @Nullable LinkKey key,
      @Nullable String tag,
      boolean isActive,
      String creatorName) {

    /** The token is in the fragment, which browsers send neither to servers nor in a Referer. */
    String url() {
      var domains = urls.domains().current();
      Optional<NamedDomain> domain =
          share.subject() instanceof Share.OfDomain(String name)
              ? domains.named(name)
              : Optional.ofNullable(key).flatMap(link -> domains.of(link.domain()));
      String brand = domain.map(ShortUrls::brandQuery).orElse("");
      return urls.base().url() + "/-/" + brand + "#/shared?token=" + share.token();
    }

    @Nullable String code() {
      if (key != null) {
        return key.code();
      }
      return share.subject() instanceof Share.OfLink shared ? shared.code() : null;
    }

    @Nullable String campaign() {
      return share.subject() instanceof Share.OfCampaign(String name) ? name : null;
    }

    @Nullable String domain() {
      if (!(share.subject() instanceof Share.OfLink shared)) {
        return share.subject() instanceof Share.OfDomain(String name) ? name : null;
      }
      String name = key == null ? shared.domain() : urls.domainName(key);
      return name.equals(DomainKey.DEFAULT_NAME) ? null : name;
    }
  }

  static final class Json {
    private static final JsonField<String> SHORT_CODE =
        text("shortCode", "The short code of the link.");
    private static final JsonField<String> DOMAIN =
        text(
            "domain",
            "The domain of the link, where null means the default domain. Without a short code, it is the shared domain, and DEFAULT names the default domain.");
    private static final JsonField<String> TAG = text("tag", "The tag, if no link is shared.");
    private static final JsonField<String> CAMPAIGN =
        text("utmCampaign", "The UTM campaign, if no link or tag is shared.");
    private static final JsonField<String> NAME = text("name", "The heading of the shared page.");
    private static final String PERIODS =
        String.join(", ", Presentation.RELATIVE_PERIODS)
            + ", or a first and a last day such as 2026-01-01/2026-01-31";
    private static final JsonField<String> PERIOD =
        text(
            "period",
            "The period on which the page opens: " + PERIODS + ". Readers can choose another one.");
    private static final JsonField<String> PASSWORD =
        text("password", "The password that readers must enter. It is never returned.");
    private static final JsonField<String> ZONE =
        text("zone", "The IANA time zone of the shared days. Defaults to UTC.");

    static final JsonObject<RequestValues> NEW_SHARE =
        JsonObject.request(AS_SENT, SHORT_CODE, DOMAIN, TAG, ZONE, CAMPAIGN, NAME, PERIOD, PASSWORD)
            .named("NewShare");

    static final JsonObject<View> SHARE =
        new JsonObject<View>()
            .field("id", TEXT, view -> view.share.id())
            .field("url", URL, View::url)
            .doc(
                "The public page. Anyone who has this URL, and the password if there is one, can see the statistics.")
            .field(SHORT_CODE, View::code)
            .field(DOMAIN, View::domain)
            .field(
                "shortUrl",
                TEXT.orNull(),
                view -> view.key == null ? null : view.urls.shortUrl(view.key))
            .doc("The short URL of the link. It is null unless an existing link is shared.")
            .field(TAG, View::tag)
            .field(ZONE.name(), TEXT, view -> view.share.zone().getId())
            .field("createdAt", TIME, view -> view.share.created())
            .field("createdBy", TEXT.orNull(), view -> unlessEmpty(view.share.creator().id()))
            .doc("The creator as user:ID or key:NUMBER. It is null for a share from version 0.3.0.")
            .field("createdByName", TEXT.orNull(), view -> unlessEmpty(view.creatorName))
            .doc("The creator's name at that time. Only admins get the name of an API key.")
            .field("active", JsonType.FLAG, View::isActive)
            .doc(
                "False while the link is private, in the trash, deleted or given away, while a shared domain is private, and while the creator is limited to domains that do not cover the share.")
            .field(CAMPAIGN, View::campaign)
            .field(NAME, view -> unlessEmpty(view.share.presentation().name()))
            .field(PERIOD, view -> unlessEmpty(view.share.presentation().period()))
            .field("hasPassword", JsonType.FLAG, view -> view.share.password().isPresent())
            .named("Share");

    static final JsonObject<List<View>> LIST =
        JsonObject.of("shares", SHARE.list()).named("ShareList");

    private static JsonField<String> text(String name, String description) {
      return JsonField.of(name, TEXT.orNull(), description).ignoringNull();
    }

    private static @Nullable String unlessEmpty(String text) {
      return text.isEmpty() ? null : text;
    }

    private Json() {}
  }
}

package gotourl.api.click;

import static gotourl.json.JsonObject.Order.AS_SENT;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;
import static gotourl.json.JsonType.URL;

import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ApiTypes;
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
import gotourl.link.document.RelativePeriod;
import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import gotourl.link.domain.NamedDomain;
import gotourl.text.Utf16;
import java.security.SecureRandom;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

  /** The limit on the shares that have the same subject, domains and creator. */
  private static final int MAX_PER_SUBJECT = 20;

  private final Shares shares;
  private final ShortUrls urls;
  private final SharePasswords passwords;
  private final SharedStatisticsResource reports;

  SharesResource(
      Shares shares, SharePasswords passwords, ShortUrls urls, SharedStatisticsResource reports) {
    this.reports = reports;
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
    String code = given.get(CODE);
    String domain = given.get(RoutedCall.DOMAIN);
    String tag = given.get(TAG_PARAMETER);
    String campaign = given.get(CAMPAIGN_PARAMETER);
    List<Share> found;
    if (tag != null && code == null && campaign == null) {
      found = access.shares().withTag(tag);
    } else {
      Share.Subject wanted = subject(access, CODE.name(), code, domain, tag, campaign);
      found = shares.all().stream().filter(share -> isSame(wanted, share.subject())).toList();
    }
    Set<String> domains =
        domain == null || code != null ? Set.of() : access.shares().domains(Set.of(domain));
    return found.stream().filter(share -> share.domains().containsAll(domains)).toList();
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
    String code = body.find(Json.SHORT_CODE).orElse(null);
    String domain = body.find(Json.DOMAIN).orElse(null);
    Set<String> chosen = body.find(Json.DOMAINS).orElse(Set.of());
    if (code == null && domain != null) {
      if (!chosen.isEmpty()) {
        faults.add(
            FieldError.shape(
                Json.DOMAINS.name(), "cannot be combined with domain, except for a link"));
      }
      chosen = Set.of(domain);
    }
    faults.throwIfAny();
    CallerAccess access = call.access();
    Share.Subject subject =
        subject(
            access,
            Json.SHORT_CODE.name(),
            code,
            code == null ? chosen.stream().findAny().orElse(null) : domain,
            body.find(Json.TAG).orElse(null),
            body.find(Json.CAMPAIGN).orElse(null));
    Set<String> domains = access.shares().domains(chosen);
    if (subject instanceof Share.OfAllLinks && shares.publicDomains(domains).isEmpty()) {
      throw invalid(
          domain == null ? Json.DOMAINS : Json.DOMAIN,
          "is a private domain, whose statistics cannot be shared");
    }
    if (subject instanceof Share.OfLink shared) {
      requireShareable(access, shared, domains);
    }

    Share.Creator creator =
        Share.Creator.of(access.user(), access.author(), call.credential().name());
    Optional<PasswordHash> hash =
        password.isEmpty() ? Optional.empty() : Optional.of(passwords.hash(password.get()));
    Share share =
        Share.create(
            subject,
            domains,
            zone,
            presentation,
            hash,
            creator,
            access.links().states().at(),
            new SecureRandom());
    if (shares.all().stream()
            .filter(share::hasSameCreatorAs)
            .filter(each -> each.domains().equals(domains) && isSame(subject, each.subject()))
            .count()
        >= MAX_PER_SUBJECT) {
      throw new ApiException(
          Problem.NO_ROOM,
          "You can create at most "
              + MAX_PER_SUBJECT
              + " shares of a link, tag, campaign or domain. Revoke one first.");
    }
    StoreFailures.requireDone(shares.save(share, access.allowance(), call::audit));
    return ApiResponse.json(
            201,
            Json.SHARE,
            view(call.access(), share)
                .orElseThrow(() -> new ApiException(AccessDenied.noSuchLink())))
        .withWarnings(reports.warnings(call, share));
  }

  private void requireShareable(CallerAccess access, Share.OfLink shared, Set<String> domains)
      throws ApiException {
    Link link = shares.link(shared).orElseThrow(() -> new ApiException(AccessDenied.noSuchLink()));
    if (!access.links().mayChange(link)) {
      throw AccessDenied.notOwner();
    }
    if (shares.isPrivate(link)) {
      throw invalid(Json.SHORT_CODE, "is a private link, whose statistics cannot be shared");
    }
    if (!domains.isEmpty() && !domains.contains(shared.domain())) {
      throw invalid(Json.DOMAINS, "must include the domain of the link");
    }
  }

  private static ApiException invalid(JsonField<?> field, String reason) {
    return new ApiException(FieldError.value(field.name(), reason).response());
  }

  private static Presentation presentation(RequestValues body, FieldErrors faults) {
    String name = body.find(Json.NAME).orElse("").strip();
    if (!Utf16.fits(name, Presentation.MAX_NAME_CHARS)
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
            .filter(call.access().shares()::manages)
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
      if (code != null || tag != null) {
        throw new ApiException(
            FieldError.shape(Json.CAMPAIGN.name(), "cannot be combined with a link or a tag")
                .response());
      }
      return campaign(access, campaign);
    }
    if (domain != null && code == null && tag == null) {
      return access.shares().ofAnyLink(new Share.OfAllLinks());
    }
    if (code != null && tag == null) {
      Link link =
          shares
              .current(access.link(new LinkName(code, Optional.ofNullable(domain))))
              .orElseThrow(() -> new ApiException(AccessDenied.noSuchLink()));
      String domainName = urls.domains().current().of(link.key().domain()).orElseThrow().name();
      return access.shares().ofLink(link, domainName);
    }
    if (tag == null || code != null) {
      throw new ApiException(
          FieldError.shape(
                  codeField,
                  "or a tag, campaign or domain is required, and a tag takes no short code")
              .response());
    }
    return access.shares().ofTag(tag);
  }

  private static Share.Subject campaign(CallerAccess access, String name) throws ApiException {
    Share.Subject subject = access.shares().ofAnyLink(new Share.OfCampaign(name));
    if (name.isBlank() || !Utf16.fits(name, Click.Campaign.MAX_CHARS)) {
      throw invalid(Json.CAMPAIGN, "must have 1 to " + Click.Campaign.MAX_CHARS + " characters");
    }
    return subject;
  }

  /** Returns a share to show, or empty if the caller cannot manage it. */
  private Optional<View> view(CallerAccess access, Share share) {
    if (!access.shares().manages(share)) {
      return Optional.empty();
    }
    // Only admins can list API keys.
    String creatorName =
        share.creator().isKey() && !access.allows(Scope.ADMIN) ? "" : share.creator().name();
    boolean isActive = shares.withinCreatorsLimit(share).filter(shares::isActive).isPresent();
    LinkKey key =
        share.subject() instanceof Share.OfLink shared
            ? shares
                .linkOfAnyOwner(shared)
                .filter(access.links()::canAccess)
                .map(Link::key)
                .orElse(null)
            : null;
    return Optional.of(
        new View(access.shares().visiblePart(share), urls, key, isActive, creatorName));
  }

  /**
   * A share as the caller sees it.
   *
   * @param key the current key of the shared link, unless that link is deleted or hidden
   */
  record View(
      Share share, ShortUrls urls, @Nullable LinkKey key, boolean isActive, String creatorName) {

    /** The token is in the fragment, which browsers send neither to servers nor in a Referer. */
    String url() {
      var domains = urls.domains().current();
      Optional<NamedDomain> domain =
          key == null ? share.onlyDomain().flatMap(domains::named) : domains.of(key.domain());
      String brand = domain.map(ShortUrls::brandQuery).orElse("");
      return urls.base().url() + "/-/" + brand + "#/shared?token=" + share.token();
    }

    @Nullable String code() {
      if (key != null) {
        return key.code();
      }
      return share.subject() instanceof Share.OfLink shared ? shared.code() : null;
    }

    @Nullable String tag() {
      return share.subject() instanceof Share.OfTag(TagName tag) ? tag.text() : null;
    }

    @Nullable String campaign() {
      return share.subject() instanceof Share.OfCampaign(String name) ? name : null;
    }

    @Nullable String domain() {
      if (!(share.subject() instanceof Share.OfLink shared)) {
        return share.wholeDomain().orElse(null);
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
            "The domain of the link, where null means the default domain. Without a short code, a request can use it instead of domains with one entry, and a response has it if all links of one domain are shared.");
    private static final JsonField<Set<String>> DOMAINS =
        JsonField.of(
            "domains",
            ApiTypes.DOMAIN_NAMES.check(
                names -> names.size() <= NewCredential.MAX_LIMITED_TO,
                "must have at most " + NewCredential.MAX_LIMITED_TO + " entries"),
            "Limits the share to the links of these domains. Use DEFAULT for the default domain. It defaults to the domains that the caller is limited to. In a response, null means all domains.");
    private static final JsonField<String> TAG = text("tag", "The tag, if no link is shared.");
    private static final JsonField<String> CAMPAIGN =
        text("utmCampaign", "The UTM campaign, if no link or tag is shared.");
    private static final JsonField<String> NAME = text("name", "The heading of the shared page.");
    private static final String PERIODS =
        String.join(", ", RelativePeriod.NAMES)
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
        JsonObject.request(
                AS_SENT, SHORT_CODE, DOMAIN, TAG, ZONE, CAMPAIGN, NAME, PERIOD, PASSWORD, DOMAINS)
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
            .doc(
                "The creator as user:ID or key:NUMBER, or the user:ID or group:NAME that a handover has given the share to. It is null for a share from version 0.3.0.")
            .field("createdByName", TEXT.orNull(), view -> unlessEmpty(view.creatorName))
            .doc("The creator's name at that time. Only admins get the name of an API key.")
            .field("active", JsonType.FLAG, View::isActive)
            .doc(
                "False while the link is private, in the trash, deleted, given away or outside the share's domains, while all shared domains are private, and while the creator is limited to domains that do not cover the share.")
            .field(CAMPAIGN, View::campaign)
            .field(NAME, view -> unlessEmpty(view.share.presentation().name()))
            .field(PERIOD, view -> unlessEmpty(view.share.presentation().period()))
            .field("hasPassword", JsonType.FLAG, view -> view.share.password().isPresent())
            .field(DOMAINS, view -> view.share.domains())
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

package gotourl.api.link;

import static gotourl.json.JsonType.ANY;
import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.INT32;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.ValueJson;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.BrokenLinks.Broken;
import gotourl.link.BrokenLinks.Reason;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.TagName;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkField.Access;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.url.UrlTemplate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The JSON forms of links, which are derived from the rows of {@link LinkField}. */
final class LinkJson {

  static final String TOO_DEEP =
      "must have at most "
          + LinkSettings.MAX_PREFIX_SEGMENTS
          + " segments if the link has a template or extraPath";

  /** The purpose of a request body: to create a link or to edit one. */
  enum Purpose {
    CREATE,
    EDIT
  }

  /** The links of one response to a search. */
  record Listing(
      List<LinkView> links,
      @Nullable String next,
      boolean isSearchExact,
      boolean isOrderExact,
      Optional<LinkStore.Total> total) {}

  /** A request that is being read, with what is needed to validate it. */
  record Reading(LinkInput input, FieldValidation rules, OwnerText owners) {}

  record History(List<LinkView> versions, boolean isTruncated) {}

  private static final JsonType<int[]> DAYS =
      COUNT.list().writtenBy((out, counts) -> out.writeArray(counts, 0, counts.length));

  private static final JsonObject<LinkClicks.Total> CLICK_TOTAL =
      new JsonObject<LinkClicks.Total>()
          .field("total", COUNT, clicks -> clicks.count().total())
          .doc("The number of clicks.")
          .field("bots", COUNT, clicks -> clicks.count().bots())
          .doc("The number of clicks by known bots and tools.")
          .field("last", TIME.asOptional(), LinkClicks.Total::last)
          .doc("The time of the last click, or null if there was none.");

  private static final JsonObject<LinkView> CLICK_COUNTS =
      new JsonObject<LinkView>()
          .include(CLICK_TOTAL, LinkView::clicks)
          .optional("days", DAYS, LinkView::daily)
          .doc(
              "The clicks per day without bots, ending with today. Present only if the request has the days parameter.");

  private static final JsonObject<Broken> BROKEN =
      new JsonObject<Broken>()
          .field("since", TIME, Broken::since)
          .doc("The time of the first failed check.")
          .field("checkedAt", TIME, Broken::checkedAt)
          .doc("The time of the last check.")
          .field("reason", JsonType.oneOf(List.of(Reason.values()), Reason::label), Broken::reason)
          .field("status", INT32.nullFor(0), Broken::status)
          .doc("The HTTP status, if that is the reason.");

  static final JsonObject<LinkView> LINK =
      attributes()
          .optional(
              "privateDomain", FLAG.readOnly(), view -> view.isInPrivateDomain() ? true : null)
          .doc(
              "Present and true if the link's domain is private, so that visitors must sign in even if private is false.")
          .optional(
              "titleFetched",
              FLAG.readOnly(),
              view -> view.link().metadata().hasFetchedText() ? true : null)
          .doc("Present and true if the server has fetched the title from the target.")
          .optional(
              "ownerName",
              TEXT.asOptional().readOnly(),
              view -> view.owners().name(view.link().owner()))
          .doc(
              "The name of the owner. Null if the link has no owner, or the user has been deleted.")
          .optional(
              "authorName",
              TEXT.asOptional().readOnly(),
              view -> view.owners().authorName(view.link().author()))
          .doc("The name of the author. Null unless the author is an existing user.")
          .optional(
              "broken", BROKEN.readOnly(), view -> view.brokenLinks().of(view.link()).orElse(null))
          .doc(
              "Present if the target has failed several checks in a row. The link still redirects.")
          .optional(
              "dismissedFailure",
              BROKEN.readOnly(),
              view -> view.brokenLinks().dismissed(view.link()).orElse(null))
          .doc("Present instead of broken if a user has dismissed the mark.")
          .optional(
              "blockedTargets",
              TEXT.list().readOnly(),
              view -> view.blockedTargets().isEmpty() ? null : view.blockedTargets())
          .doc(
              "The targets that the server no longer allows, for example because of its blocklist. Visits to them are treated as not found, even if the state is active. Omitted if there are none, and for an alias or previous code.")
          .named("Link");

  static final JsonObject<History> HISTORY =
      new JsonObject<History>()
          .field("versions", LINK.list(), History::versions)
          .doc("The stored versions, newest first.")
          .optional("truncated", FLAG, history -> history.isTruncated ? true : null)
          .doc(
              "Present and true if the response reached the limit of "
                  + (LinkStore.MAX_VERSIONS_BYTES >> 20)
                  + " MiB, in which case older versions may be missing. They can still be restored.")
          .named("LinkHistory");

  static final JsonObject<Reading> NEW_LINK = request(Purpose.CREATE).named("NewLink");
  static final JsonObject<Reading> CHANGE = request(Purpose.EDIT).named("LinkChange");

  private LinkJson() {}

  /** Returns the form of a page whose links have all or some of the fields of {@link #LINK}. */
  static JsonObject<Listing> page(JsonObject<LinkView> link) {
    return new JsonObject<Listing>()
        .field("links", link.list(), Listing::links)
        .field(ApiTypes.NEXT, Listing::next)
        .optional("searchExact", FLAG, page -> page.isSearchExact ? null : false)
        .doc(
            "Present and false if a cluster searched its older links only by short code, tag, and the beginnings of words in the title, note, code, and target host and path.")
        .optional("orderExact", FLAG, page -> page.isOrderExact ? null : false)
        .doc(
            "False if a cluster has too many matching links to sort them all by clicks or visits. The top links then come first, and the others follow, newest first. Absent if the order is exact.")
        .optional("total", COUNT, page -> page.total.map(LinkStore.Total::links).orElse(null))
        .doc("The number of matching links on all pages. Present only with total=true.")
        .optional("totalExact", FLAG, page -> page.total.map(LinkStore.Total::isExact).orElse(null))
        .doc(
            "False if counting reached its time limit or the search is not exact, in which case total is a lower bound. Present only with total=true.")
        .named("LinkPage");
  }

  private static JsonObject<LinkView> attributes() {
    JsonObject<LinkView> link = new JsonObject<>();
    for (LinkField row : LinkField.ALL) {
      if (row.access().isWriteOnly()) {
        continue;
      }
      String name = row.label();
      link =
          switch (row) {
            // A dry run does not generate a code.
            case SHORT_CODE ->
                link.field(name, type(row).with("minLength", 0), view -> view.link().key().code());
            case RULES -> link.field(name, RuleJson.RULES, view -> view.link().settings().rules());
            case RULE_IDS ->
                link.optional(
                    name,
                    type(row),
                    view ->
                        view.link().settings().rules().isEmpty()
                            ? null
                            : view.values().get(row, view.link()));
            case CLICKS ->
                link.field(name, CLICK_COUNTS.readOnly(), view -> view).doc(row.description());
            default -> link.field(name, type(row), view -> view.values().get(row, view.link()));
          };
    }
    return link;
  }

  /**
   * Returns the type of an attribute that is not nested. An attribute that accepts null in requests
   * has the same type in responses, although it may never be null there.
   */
  private static JsonType<Object> type(LinkField row) {
    JsonType<Object> plain = ValueJson.of(row.type()).describe(row.description());
    JsonType<Object> type =
        switch (row) {
          case SHORT_URL -> plain.with("format", "uri");
          case TAGS -> plain.with("items", JsonType.text(1, TagName.MAX_CHARS).schema());
          // A request can name an owner in more ways than are stored.
          case OWNER ->
              ANY.with("type", "string")
                  .describe(
                      "The owner of the link, as user:ID or group:NAME. A request can also use me or the email address of a user. A new link belongs to the user who creates it.");
          default -> plain;
        };
    Access access = row.access();
    type = access.isNullable() ? type.orNull() : type;
    return access.isReadOnly()
        ? type.readOnly()
        : access.isWriteOnly() ? type.with("writeOnly", true) : type;
  }

  private static JsonObject<Reading> request(Purpose purpose) {
    JsonObject<Reading> request = new JsonObject<>();
    for (LinkField row : LinkField.ALL) {
      Access access = row.access();
      if (purpose == Purpose.CREATE ? access.allowsCreate() : access.allowsEdit()) {
        request =
            request.input(
                input(row, purpose), (reading, json) -> apply(row, json.orElse(null), reading));
      } else if (access.isReadOnly()) {
        request = request.rejecting("is set by the server", row.label());
      } else if (row == LinkField.NEW_DOMAIN) {
        request = request.rejecting("can only be used when a link is edited", row.label());
      } else {
        request =
            request.rejecting(
                purpose == Purpose.CREATE
                    ? "can only be used when the short code is changed"
                    : "can only be set when the link is created",
                row.label());
      }
    }
    return request;
  }

  /** Returns a field of a request. Its value is left to {@link #apply}, and is empty for null. */
  static JsonField<Optional<Object>> input(LinkField row, Purpose purpose) {
    JsonType<?> type = row == LinkField.RULES ? RuleJson.NEW_RULES : type(row);
    boolean isNew = purpose == Purpose.CREATE;
    boolean isRequired = row.access() == Access.REQUIRED;
    boolean ignoresNull = !isRequired && (isNew || !row.access().isClearable());
    return new JsonField<>(
        row.label(), type.readBy(Optional::ofNullable), isRequired && isNew, ignoresNull);
  }

  static LinkInput read(
      Map<String, @Nullable Object> body,
      Purpose purpose,
      FieldValidation rules,
      OwnerText owners,
      FieldErrors faults)
      throws ApiException {
    LinkInput input = new LinkInput();
    (purpose == Purpose.CREATE ? NEW_LINK : CHANGE)
        .read(body, new Reading(input, rules, owners), faults);
    if (input.password != null) {
      input.set(LinkField.PASSWORD, rules.hash(input.password));
    }
    String code = LinkField.SHORT_CODE.label();
    if (purpose == Purpose.CREATE) {
      input.draft = input.patch.applyTo(input.draft);
      LinkSettings settings = input.draft.settings();
      if (settings.endsBeforeItBegins()) {
        addTimeFaults(faults);
      }
      if (settings.isTooDeepForPaths(input.code == null ? input.format().prefix() : input.code)) {
        faults.add(FieldError.value(code, TOO_DEEP));
      }
    }
    try {
      rules.domainOfCode(input);
    } catch (InvalidValueException reason) {
      reason.addTo(code, faults);
    }
    if (!input.changesKey() && input.redirectsOldCode.isPresent()) {
      faults.add(FieldError.shape(LinkField.REDIRECT_OLD_CODE.label(), "requires a new shortCode"));
    }
    if (input.code != null && (input.codeLength.isPresent() || input.codePrefix != null)) {
      faults.add(FieldError.shape(code, "cannot be combined with codeLength or codePrefix"));
    }
    return input;
  }

  /** Adds the errors for a link that would expire before it starts. */
  static void addTimeFaults(FieldErrors faults) {
    String since = LinkField.VALID_SINCE.label();
    String until = LinkField.VALID_UNTIL.label();
    faults.add(FieldError.value(since, "must be before " + until));
    faults.add(FieldError.value(until, "must be after " + since));
  }

  static void apply(LinkField row, @Nullable Object json, Reading reading)
      throws InvalidValueException {
    if (json == null && row.access() == Access.REQUIRED) {
      throw InvalidValueException.shape("must not be null");
    }
    LinkInput input = reading.input();
    FieldValidation rules = reading.rules();
    switch (row) {
      case SHORT_CODE -> rules.code(TEXT.parse(json), input);
      case REDIRECT_OLD_CODE -> input.redirectsOldCode = Optional.of(FLAG.parse(json));
      case LONG_URL -> input.set(row, rules.target(TEXT.parse(json)));
      case DOMAIN -> input.domain = rules.domain(TEXT.parse(json));
      case NEW_DOMAIN -> input.newDomain = rules.domain(TEXT.parse(json));
      case OWNER -> {
        input.owner = reading.owners().parse(json);
        input.set(row, input.owner.text());
      }
      case TAGS -> input.set(row, rules.tags(ApiTypes.tags(json)));
      case ALIASES -> {
        List<String> aliases = json == null ? List.of() : ValueJson.strings(json);
        ValueJson.check(row.type(), aliases);
        for (String alias : aliases) {
          rules.checkCode(alias);
        }
        input.set(row, aliases);
      }
      case RULES -> input.set(row, RuleJson.read(json, rules));
      case EXPIRED_URL -> {
        String text = json == null ? "" : TEXT.parse(json);
        input.set(row, text.isEmpty() ? null : rules.expiredUrl(text));
      }
      case PASSWORD -> {
        input.password = json == null ? null : FieldValidation.password(TEXT.parse(json));
        input.set(row, null);
      }
      case CODE_LENGTH ->
          input.codeLength =
              OptionalInt.of(Math.toIntExact((Long) ValueJson.parse(row.type(), json)));
      case CODE_PREFIX -> {
        input.codePrefix = TEXT.parse(json);
        ValueJson.check(row.type(), input.codePrefix);
        rules.format(input);
      }
      default -> {
        Object value = json == null ? null : ValueJson.parse(row.type(), json);
        if (row == LinkField.TEMPLATE && value instanceof String text && !text.isEmpty()) {
          rules.template(UrlTemplate.of(text));
        }
        input.set(row, value);
      }
    }
  }
}

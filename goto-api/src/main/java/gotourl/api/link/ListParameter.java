package gotourl.api.link;

import gotourl.api.message.ApiTypes;
import gotourl.api.message.ClickDays;
import gotourl.api.message.PositiveInteger;
import gotourl.api.message.RequestField;
import gotourl.api.message.ValueJson;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.ExternalId;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.TargetHostFilter;
import gotourl.link.TextFilter;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.ranking.RankCursor.Measure;
import gotourl.link.url.TargetHost;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/** The query parameters for filtering, sorting and paginating list endpoints. */
@SuppressWarnings("ImmutableEnumChecker") // The lambdas are stateless.
enum ListParameter implements RequestField.OfQuery<ListQuery> {
  LIMIT(
      "limit",
      ListParameter::readLimit,
      "The maximum number of results per page.",
      JsonType.integer(1, ListRequest.MAX_LIMIT).withDefault(ListParameter.DEFAULT_LIMIT)),
  CURSOR("cursor", (text, query) -> query.cursor = text, CURSOR_DESCRIPTION, JsonType.TEXT),
  ORDER(
      "order",
      ListParameter::readOrder,
      "The sort order. \"newest\" and \"oldest\" sort by when links were added to this "
          + "server. \"created\" sorts by createdAt, newest first, which differs for imported "
          + "and renamed links. \"clicks\" sorts by clicks without bots, highest first, and "
          + "\"visits\" also counts importedVisits. In those two orders, links with a count of 0 "
          + "come last, newest first. If a cluster sorts only the top links, orderExact is false. "
          + "A link whose clicks change between two pages can be missed or repeated, so use \"oldest\" for a complete list. "
          + "\"visits\" is slower, because each page reads all links. \"created\" returns 503 if a "
          + "page takes more than five seconds, which can happen with tens of millions of links.",
      JsonType.oneOf("newest", "oldest", "clicks", "visits", "created").withDefault("newest")),
  SEARCH(
      "search",
      (text, query) -> query.search = search(text),
      "Filters by words, in any order and ignoring case and accents. Each word must be in a link's shortCode, "
          + "longUrl, title, note, externalId or tags, or be its short URL. Tags match by a part of their name. "
          + "A link also matches if the text redirects to it. More than "
          + TextFilter.MAX_WORDS
          + " different words are matched as one phrase. See searchExact for the limits of a cluster.",
      JsonType.text(1, TextFilter.MAX_CHARS)),
  CODE_PREFIX(
      "codePrefix",
      (text, query) -> query.codePrefix = codePrefix(text),
      "Filters by the start of the short code, ignoring case.",
      JsonType.text(1, LinkKey.MAX_CODE_BYTES)),
  DOMAIN(
      "domain",
      (text, query) -> query.domain = text,
      "Filters by domain name. Use DEFAULT for the default domain.",
      JsonType.TEXT),
  TAG(
      "tag",
      (text, query) -> query.tags.add(tag(text, query)),
      "Filters by tag. Repeat the parameter for several tags.",
      JsonType.text(1, TagName.MAX_CHARS).list().with("maxItems", Tags.MAX_COUNT)),
  TAGS_MODE(
      "tagsMode",
      (text, query) -> query.allTags = isAll(text),
      "Whether a link must have any of the tags or all of them.",
      JsonType.oneOf("any", "all").withDefault("any")),
  AUTHOR(
      "author",
      (text, query) -> query.simpleConditions.add(new LinkFilter.SavedBy(authors(text))),
      "Filters by the number of the API key or user that last changed the link. Separate up to "
          + ListParameter.MAX_AUTHORS
          + " numbers with commas.",
      JsonType.TEXT.with("pattern", "^[1-9][0-9]{0,9}(,[1-9][0-9]{0,9})*$")),
  CREATED_AFTER(
      "createdAfter",
      (text, query) -> query.createdAfter = ApiTypes.timeInUrl(text),
      "Returns only links created at or after this time.",
      JsonType.TIME),
  CREATED_BEFORE(
      "createdBefore",
      (text, query) -> query.createdBefore = ApiTypes.timeInUrl(text),
      "Returns only links created before this time.",
      JsonType.TIME),
  DAYS(
      "days",
      ListParameter::readDays,
      "Adds the daily click counts, without bots, for this many days up to and including today.",
      JsonType.integer(1, ClickDays.MAX_DAYS)),
  ZONE(
      "zone",
      (text, query) -> query.zone = ClickDays.zone(text),
      ClickDays.ZONE_DESCRIPTION,
      JsonType.TEXT.withDefault("UTC")),
  STATE(
      "state",
      (text, query) -> query.states = states(text),
      "Filters by state. Separate states with commas. By default, all links outside the "
          + "trash are listed.",
      JsonType.TEXT.with("pattern", "^(%1$s)(,(%1$s))*$".formatted(stateLabels("|")))),
  TOTAL(
      "total",
      (text, query) -> query.wantsTotal = flag(text),
      "Adds total and totalExact, which count the matching links on all pages for about a second. "
          + "For a key that is limited to tags, total can include aliases that have such a tag "
          + "although their link does not.",
      JsonType.FLAG.withDefault(false)),
  BROKEN(
      "broken",
      (text, query) -> query.isBroken = flag(text),
      "If true, lists only links whose target has failed several checks. If false, lists all others.",
      JsonType.FLAG),
  OWNER(
      "owner",
      (text, query) -> query.owner = text,
      "Filters by owner: user:ID, group:NAME, an email address, me, none, or mine for the caller and their groups.",
      JsonType.TEXT),
  GROUP_CODES(
      "groupCodes",
      (text, query) -> query.groupsCodes = flag(text),
      "If true, each link is listed and counted once, and a search for one of its aliases or previous codes finds the link. "
          + "If false, each code has its own row. That is the default if state includes moved or binned, "
          + "because a code can be in these states on its own. Lists by clicks or visits are always grouped.",
      JsonType.FLAG.withDefault(true)),
  ARCHIVED(
      "archived",
      (text, query) -> query.simpleConditions.add(new LinkFilter.Archived(flag(text))),
      "If true, selects only archived links. If false, selects all others. By default, both are selected.",
      JsonType.FLAG),
  ANONYMOUS(
      "anonymous",
      (text, query) -> query.simpleConditions.add(new LinkFilter.Anonymous(flag(text))),
      "If true, selects only links that were created at /add without an API key or account, and have not been edited since. "
          + "If false, selects all others.",
      JsonType.FLAG),
  TARGET_HOST(
      "targetHost",
      ListParameter::readTargetHost,
      "Selects the links whose longUrl, rule, template or expiredUrl is on this host or a subdomain. "
          + "If the value is a URL, only its host is used. Aliases and previous codes are left out.",
      JsonType.TEXT),
  PARTIAL_URL(
      "partialUrl",
      (text, query) -> query.completesUrls = flag(text),
      "If true, a search text that redirects to no link also matches the short URLs that begin with it. "
          + "This suits a search as you type.",
      JsonType.FLAG.withDefault(false)),
  FIELDS(
      "fields",
      (text, query) -> query.fields = fields(text),
      "The comma-separated fields that each link has, such as shortUrl,title. All others are omitted, "
          + "including those that the schema Link requires. Long lists are fastest without clicks.",
      JsonType.TEXT),
  EXTERNAL_ID_PREFIX(
      "externalIdPrefix",
      ListParameter::readExternalIdPrefix,
      "Selects the links whose externalId is this value, or begins with it and a colon. "
          + "cust_42 matches cust_42 and cust_42:welcome, but not cust_421.",
      JsonType.text(1, ExternalId.MAX_LENGTH)),
  JOB(
      "job",
      ListParameter::readJob,
      "Selects the links that the import with this job ID has created or changed. "
          + "The import must have succeeded, and have at most 100,000 rows.",
      JsonType.integer(1, Integer.MAX_VALUE));

  static final int DEFAULT_LIMIT = 100;

  /** The maximum number of authors in a filter, enough for all API keys of one person. */
  private static final int MAX_AUTHORS = 100;

  private final Spec spec;
  private final Setter<ListQuery> setter;

  ListParameter(String name, Setter<ListQuery> setter, String description, JsonType<?> type) {
    this.spec = new Spec(name, description, type);
    this.setter = setter;
  }

  @Override
  public Spec spec() {
    return spec;
  }

  @Override
  public Setter<ListQuery> setter() {
    return setter;
  }

  private static void readLimit(String text, ListQuery query) throws InvalidValueException {
    query.limit = LIMIT.integer(text);
  }

  private static void readDays(String text, ListQuery query) throws InvalidValueException {
    query.days = DAYS.integer(text);
  }

  private static void readJob(String text, ListQuery query) throws InvalidValueException {
    query.job = JOB.integer(text);
  }

  private static void readOrder(String text, ListQuery query) throws InvalidValueException {
    switch (text) {
      case "newest" -> query.order = Order.NEWEST;
      case "oldest" -> query.order = Order.OLDEST;
      case "created" -> query.order = Order.CREATED;
      case "clicks" -> query.rankedBy = Measure.CLICKS;
      case "visits" -> query.rankedBy = Measure.VISITS;
      case String _ ->
          throw InvalidValueException.shape(
              "must be \"newest\", \"oldest\", \"created\", \"clicks\" or \"visits\"");
    }
  }

  private static void readTargetHost(String text, ListQuery query) throws InvalidValueException {
    switch (TargetHost.parseHostOrUrl(text)) {
      case TargetHost.Valid(TargetHost host) ->
          query.simpleConditions.add(new TargetHostFilter(host));
      case TargetHost.Invalid(String reason) ->
          throw InvalidValueException.shape(
              "must be a host such as example.com, or a URL. " + reason);
    }
    // The record of an alias has a copy of the target, which may be outdated.
    query.simpleConditions.add(new LinkFilter.PrimaryCode());
  }

  private static void readExternalIdPrefix(String text, ListQuery query)
      throws InvalidValueException {
    if (text.isEmpty()) {
      throw InvalidValueException.shape("must not be empty");
    }
    ValueJson.check(LinkField.EXTERNAL_ID.type(), text);
    query.simpleConditions.add(new ExternalId.Prefix(text));
  }

  private static TagName tag(String text, ListQuery query) throws InvalidValueException {
    if (query.tags.size() == Tags.MAX_COUNT) {
      throw InvalidValueException.shape("must not appear more than " + Tags.MAX_COUNT + " times");
    }
    return switch (TagName.parse(text)) {
      case TagName.Valid(TagName name) -> name;
      case TagName.Invalid(TagName.Fault fault) ->
          throw InvalidValueException.shape(fault.message());
    };
  }

  private static Set<Integer> authors(String text) throws InvalidValueException {
    Set<Integer> authors = new HashSet<>();
    for (String number : text.split(",", -1)) {
      OptionalInt read = PositiveInteger.parse(number);
      if (read.isEmpty() || authors.size() == MAX_AUTHORS) {
        throw InvalidValueException.shape(
            "must be a comma-separated list of up to " + MAX_AUTHORS + " API key numbers");
      }
      authors.add(read.getAsInt());
    }
    return authors;
  }

  private static boolean isAll(String text) throws InvalidValueException {
    return switch (text) {
      case "any" -> false;
      case "all" -> true;
      case String _ -> throw InvalidValueException.shape("must be \"any\" or \"all\"");
    };
  }

  private static boolean flag(String text) throws InvalidValueException {
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      case String _ -> throw InvalidValueException.shape("must be true or false");
    };
  }

  private static TextFilter search(String text) throws InvalidValueException {
    return switch (TextFilter.parse(text)) {
      case TextFilter.Valid(TextFilter contained) -> contained;
      case TextFilter.Invalid(TextFilter.Fault fault) ->
          throw InvalidValueException.shape("is not a valid search: " + fault.message());
    };
  }

  private static String codePrefix(String text) throws InvalidValueException {
    if (text.isEmpty() || text.length() > LinkKey.MAX_CODE_BYTES) {
      throw InvalidValueException.shape(
          "must be 1 to " + LinkKey.MAX_CODE_BYTES + " characters long");
    }
    return text;
  }

  private static JsonObject<LinkView> fields(String text) throws InvalidValueException {
    List<String> names = List.of(text.split(",", -1));
    for (String name : names) {
      if (!LinkJson.LINK.writes(name)) {
        throw InvalidValueException.shape(
            "must be a comma-separated list of link fields such as shortUrl,title, but has \""
                + name
                + "\"");
      }
    }
    return LinkJson.LINK.only(names);
  }

  private static String stateLabels(String separator) {
    return Arrays.stream(LinkState.values())
        .map(LinkState::label)
        .collect(Collectors.joining(separator));
  }

  private static Set<LinkState> states(String text) throws InvalidValueException {
    Set<LinkState> states = EnumSet.noneOf(LinkState.class);
    for (String word : text.split(",", -1)) {
      states.add(
          Arrays.stream(LinkState.values())
              .filter(state -> state.label().equals(word))
              .findFirst()
              .orElseThrow(() ->
                  InvalidValueException.shape(
                      "must be a comma-separated list of these states: " + stateLabels(", "))));
    }
    return states;
  }
}

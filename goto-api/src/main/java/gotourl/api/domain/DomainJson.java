package gotourl.api.domain;

import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.INT32;
import static gotourl.json.JsonType.INTEGER;
import static gotourl.json.JsonType.TEXT;
import static gotourl.link.domain.DomainOption.UNKNOWN_REDIRECT;
import static gotourl.link.domain.DomainOption.UNKNOWN_TEMPLATE;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.message.ApiTypes;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonTree;
import gotourl.json.JsonType;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.AppLinkFile;
import gotourl.link.domain.DomainName;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.InvalidOptionException;
import gotourl.link.domain.NamedDomain;
import gotourl.link.domain.PreviewHosts;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON forms of domains, which are derived from the rows of {@link DomainOption}. */
final class DomainJson {

  /** The valid members of a request. */
  static final class Input {
    private final CallerAccess access;
    private final Map<DomainOption, @Nullable Object> options = new EnumMap<>(DomainOption.class);
    private String name = "";
    private Optional<Boolean> caseSensitive = Optional.empty();

    Input(CallerAccess access) {
      this.access = access;
    }

    String name() {
      return name;
    }

    Optional<Boolean> caseSensitive() {
      return caseSensitive;
    }

    /** Returns the domain with the requested options. */
    NamedDomain applyTo(NamedDomain domain) {
      NamedDomain changed = domain;
      for (var option : options.entrySet()) {
        changed = option.getKey().set(changed, option.getValue());
      }
      return changed;
    }
  }

  private static final int NOT_FOUND = 404;
  private static final int GONE = 410;

  /** The template has no member of its own, because it is a form of {@code unknownRedirect}. */
  private static final List<DomainOption> OPTIONS =
      DomainOption.ALL.stream().filter(option -> option != UNKNOWN_TEMPLATE).toList();

  static final JsonField<String> NAME =
      JsonField.of(
          "name",
          TEXT.with("minLength", 1).parsedBy(DomainJson::name),
          "The host name in lower case, without a port. International names are in Punycode. The domain DEFAULT serves all other hosts.");
  private static final JsonField<Boolean> CASE_SENSITIVE =
      JsonField.of(
              "caseSensitive",
              FLAG.orNull(),
              "Whether /AbC and /abc are different links. If null, the setting of the default domain applies.")
          .ignoringNull();

  static final JsonObject<NamedDomain> DOMAIN =
      showingOptions(
              new JsonObject<NamedDomain>()
                  .field(NAME, NamedDomain::name)
                  .field(CASE_SENSITIVE, domain -> !domain.domain().foldsCase()))
          .named("Domain");

  static final JsonObject<List<NamedDomain>> LIST =
      JsonObject.of("domains", DOMAIN.list()).named("DomainList");

  static final JsonObject<Input> NEW_DOMAIN =
      readingOptions(
              new JsonObject<Input>()
                  .input(NAME.required(), (input, name) -> input.name = name)
                  .input(CASE_SENSITIVE, (input, flag) -> input.caseSensitive = Optional.of(flag)))
          .named("NewDomain");

  static final JsonObject<Input> CHANGE =
      readingOptions(new JsonObject<>())
          .rejecting(
              "cannot be changed after the domain is created", NAME.name(), CASE_SENSITIVE.name())
          .named("DomainChange");

  private DomainJson() {}

  /** Returns the example for the OpenAPI document, which must have every option. */
  static String example() {
    NamedDomain domain = new NamedDomain(new DomainKey(1, true), "go.example", Fallbacks.NONE);
    return DOMAIN.toText(DomainOption.BASE_URL_REDIRECT.set(domain, "https://example.org/"));
  }

  private static JsonObject<NamedDomain> showingOptions(JsonObject<NamedDomain> start) {
    JsonObject<NamedDomain> object = start;
    for (DomainOption option : OPTIONS) {
      object = object.field(option.label(), type(option), domain -> shown(option, domain));
    }
    return object;
  }

  private static JsonObject<Input> readingOptions(JsonObject<Input> start) {
    JsonObject<Input> object = start;
    for (DomainOption option : OPTIONS) {
      JsonField<Optional<Object>> field =
          JsonField.of(option.label(), type(option).readBy(Optional::ofNullable));
      object = object.input(field, (input, json) -> read(option, json.orElse(null), input));
    }
    return object;
  }

  private static JsonType<Object> type(DomainOption option) {
    JsonType<?> type =
        switch (option.kind()) {
          case FLAG -> FLAG;
          case GONE_STATUS -> INT32.with("enum", List.of(NOT_FOUND, GONE));
          case TARGET, TEMPLATE, FILE, IMAGE -> TEXT.with("maxLength", option.kind().maxBytes());
          case TEXT -> TEXT;
          case HOSTS -> TEXT.list();
          case DAYS -> INT32.with("minimum", 0).with("maximum", DomainOption.MAX_DAYS);
        };
    return type.orNull().describe(option.description()).writtenBy(JsonTree::write);
  }

  private static @Nullable Object shown(DomainOption option, NamedDomain domain) {
    Object value = option.get(domain);
    if (option.kind() == DomainOption.Kind.GONE_STATUS) {
      return Boolean.TRUE.equals(value) ? GONE : NOT_FOUND;
    }
    if (option.kind() == DomainOption.Kind.HOSTS && value instanceof String hosts) {
      return PreviewHosts.toList(hosts);
    }
    if (option.kind() == DomainOption.Kind.DAYS && value instanceof String days) {
      return Integer.valueOf(days);
    }
    return value == null && option == UNKNOWN_REDIRECT ? UNKNOWN_TEMPLATE.get(domain) : value;
  }

  private static void read(DomainOption option, @Nullable Object json, Input input)
      throws InvalidValueException {
    DomainOption stored = option;
    if (option == UNKNOWN_REDIRECT
        && json instanceof String text
        && UrlTemplate.hasPlaceholder(text)) {
      stored = UNKNOWN_TEMPLATE;
    }
    Object value = json == null ? null : parse(stored, json, input.access);
    if (option == UNKNOWN_REDIRECT) {
      // A URL and a template replace each other.
      input.options.put(UNKNOWN_REDIRECT, null);
      input.options.put(UNKNOWN_TEMPLATE, null);
    }
    input.options.put(stored, value);
  }

  private static Object parse(DomainOption option, Object json, CallerAccess access)
      throws InvalidValueException {
    return switch (option.kind()) {
      case FLAG -> FLAG.parse(json);
      case GONE_STATUS -> isGone(INTEGER.parse(json).intValue());
      case TARGET -> target(TEXT.parse(json), access);
      case TEMPLATE -> template(TEXT.parse(json), access).text();
      case FILE -> content(option.file(), json);
      case TEXT, IMAGE, HOSTS -> text(option, json);
      case DAYS -> text(option, INTEGER.parse(json).toString());
    };
  }

  private static String text(DomainOption option, Object json) throws InvalidValueException {
    try {
      if (option.kind() != DomainOption.Kind.HOSTS) {
        return option.normalize(TEXT.parse(json));
      }
      if (json instanceof List<?> hosts && hosts.stream().allMatch(String.class::isInstance)) {
        return PreviewHosts.toText(hosts.stream().map(String.class::cast).toList());
      }
      throw InvalidValueException.shape("must be an array of host names");
    } catch (InvalidOptionException e) {
      throw InvalidValueException.value(e.reason());
    }
  }

  private static String name(@Nullable Object json) throws InvalidValueException {
    return DomainName.parse(TEXT.parse(json))
        .orElseThrow(() ->
            InvalidValueException.value(
                "must be a host name without a port, using only letters, digits, hyphens and dots"));
  }

  private static boolean isGone(int status) throws InvalidValueException {
    if (status != NOT_FOUND && status != GONE) {
      throw InvalidValueException.value("must be 404 or 410");
    }
    return status == GONE;
  }

  private static UrlTemplate template(String text, CallerAccess access)
      throws InvalidValueException {
    return switch (UrlTemplate.parse(text)) {
      case UrlTemplate.Invalid(String reason) -> throw InvalidValueException.value(reason);
      case UrlTemplate.Valid(UrlTemplate template) -> {
        var _ = target(template.directory(), access);
        yield template;
      }
    };
  }

  private static String content(AppLinkFile file, Object json) throws InvalidValueException {
    if (!(json instanceof String content)) {
      throw InvalidValueException.shape("must be a string that contains the file's JSON");
    }
    Optional<String> violation = file.violation(content);
    if (violation.isPresent()) {
      throw InvalidValueException.value(violation.get());
    }
    return content;
  }

  private static String target(String text, CallerAccess access) throws InvalidValueException {
    if (UrlTemplate.hasPlaceholder(text)) {
      throw InvalidValueException.value(
          "cannot have placeholders, which only unknownRedirect supports; use %7B and %7D for"
              + " literal braces");
    }
    return switch (access.links().check(text)) {
      case UrlPolicy.Accepted(String target) -> target;
      case UrlPolicy.Refused refused -> throw ApiTypes.refused(refused);
    };
  }
}

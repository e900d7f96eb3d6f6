package gotourl.http.api;

import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.RequestField;
import gotourl.http.api.owner.OwnerJson;
import gotourl.http.api.owner.OwnerText;
import gotourl.json.JsonTree;
import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.Tags;
import gotourl.link.field.LinkAttribute;
import gotourl.link.field.LinkAttribute.Access;
import gotourl.link.field.LinkValues;
import gotourl.link.field.ValueType;
import gotourl.link.rule.Rules;
import gotourl.link.url.UrlTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** A {@link LinkAttribute} as a field of API requests and responses. */
record LinkField(LinkAttribute attribute, RequestField.Spec spec) implements RequestField {

  private static final List<LinkField> TABLE =
      LinkAttribute.ALL.stream()
          .map(row -> new LinkField(row, new Spec(row.label(), LinkFieldSchema.of(row))))
          .toList();

  static final LinkField SHORT_CODE = of(LinkAttribute.SHORT_CODE);
  static final LinkField LONG_URL = of(LinkAttribute.LONG_URL);
  static final LinkField DOMAIN = of(LinkAttribute.DOMAIN);
  static final LinkField TAGS = of(LinkAttribute.TAGS);
  static final LinkField ALIASES = of(LinkAttribute.ALIASES);
  static final LinkField OWNER = of(LinkAttribute.OWNER);
  static final LinkField VERSION = of(LinkAttribute.VERSION);

  static final String TOO_DEEP =
      "must have at most "
          + LinkSettings.MAX_PREFIX_SEGMENTS
          + " segments if the link has a template or extraPath";

  /** The purpose of a request body: to create a link or to edit one. */
  enum Purpose {
    CREATE,
    EDIT
  }

  private static LinkField of(LinkAttribute attribute) {
    return TABLE.get(LinkAttribute.ALL.indexOf(attribute));
  }

  static LinkField[] values() {
    return TABLE.toArray(LinkField[]::new);
  }

  boolean isShown() {
    return !attribute.access().isWriteOnly();
  }

  /** Returns whether every response has this field. Only links with rules have rule IDs. */
  boolean isAlwaysShown() {
    return isShown() && attribute != LinkAttribute.RULE_IDS;
  }

  private boolean isShownFor(Link link) {
    return attribute == LinkAttribute.RULE_IDS ? !link.settings().rules().isEmpty() : isShown();
  }

  @Override
  public boolean isRequired() {
    return attribute.access() == Access.REQUIRED;
  }

  boolean isSetBy(Purpose purpose) {
    Access access = attribute.access();
    return purpose == Purpose.CREATE ? access.allowsCreate() : access.allowsEdit();
  }

  /** Returns whether null equals omitting this field, rather than clearing it or being an error. */
  private boolean ignoresNull(Purpose purpose) {
    return isSetBy(purpose)
        && !isRequired()
        && (purpose == Purpose.CREATE || !attribute.access().isClearable());
  }

  static LinkInput read(
      Map<String, @Nullable Object> body,
      Purpose purpose,
      FieldValidation rules,
      OwnerText owners,
      FieldErrors faults)
      throws ApiException {
    LinkInput input = new LinkInput();
    RequestField.read(
        body,
        TABLE,
        faults,
        (field, json) -> {
          if (json == null && field.ignoresNull(purpose)) {
            return;
          }
          if (field.equals(OWNER)) {
            input.owner = owners.parse(json);
          } else {
            field.read(json, purpose, rules, input);
          }
        });
    if (purpose == Purpose.CREATE) {
      RequestField.requireAll(body, TABLE, faults);
      if (input.endsBeforeItBegins()) {
        addTimeFaults(faults);
      }
      if (input.isTooDeepForPaths()) {
        faults.add(FieldError.value(SHORT_CODE.label(), TOO_DEEP));
      }
    }
    try {
      rules.domainOfCode(input);
    } catch (InvalidValueException reason) {
      reason.addTo(SHORT_CODE.label(), faults);
    }
    if (input.code == null && input.redirectsOldCode.isPresent()) {
      faults.add(
          FieldError.shape(LinkAttribute.REDIRECT_OLD_CODE.label(), "requires a new shortCode"));
    }
    if (input.code != null && (input.codeLength.isPresent() || input.codePrefix != null)) {
      faults.add(
          FieldError.shape(SHORT_CODE.label(), "cannot be combined with codeLength or codePrefix"));
    }
    return input;
  }

  /** Adds the errors for a link that would expire before it starts. */
  static void addTimeFaults(FieldErrors faults) {
    String since = LinkAttribute.VALID_SINCE.label();
    String until = LinkAttribute.VALID_UNTIL.label();
    faults.add(FieldError.value(since, "must be before " + until));
    faults.add(FieldError.value(until, "must be after " + since));
  }

  private void read(@Nullable Object json, Purpose purpose, FieldValidation rules, LinkInput input)
      throws InvalidValueException, ApiException {
    Access access = attribute.access();
    if (access.isReadOnly()) {
      throw InvalidValueException.shape("is set by the server");
    }
    if (!isSetBy(purpose)) {
      throw InvalidValueException.shape(
          purpose == Purpose.CREATE
              ? "can only be used when the short code is changed"
              : "can only be set when the link is created");
    }
    if (json == null && isRequired()) {
      throw InvalidValueException.shape("must not be null");
    }
    apply(json, rules, input);
  }

  private void apply(@Nullable Object json, FieldValidation rules, LinkInput input)
      throws InvalidValueException, ApiException {
    switch (attribute) {
      case SHORT_CODE -> rules.code(ApiTypes.text(json), input);
      case REDIRECT_OLD_CODE -> input.redirectsOldCode = Optional.of(ApiTypes.flag(json, true));
      case LONG_URL -> input.target = rules.target(ApiTypes.text(json));
      case DOMAIN -> input.domain = rules.domain(ApiTypes.text(json));
      case TAGS -> {
        Tags tags = ApiTypes.tags(json);
        input.changeMetadata(metadata -> metadata.withTags(tags));
      }
      case ALIASES -> {
        List<String> aliases = json == null ? List.of() : strings(json);
        check(attribute.type(), aliases);
        for (String alias : aliases) {
          rules.checkCode(alias);
        }
        input.aliases = Optional.of(aliases);
      }
      case RULES -> {
        Rules parsed = RuleJson.read(json, rules);
        input.changeSettings(settings -> settings.withRules(parsed));
      }
      case PASSWORD -> {
        Optional<PasswordHash> hash =
            json == null ? Optional.empty() : Optional.of(rules.password(ApiTypes.text(json)));
        input.changeSettings(settings -> settings.withPassword(hash));
      }
      case CODE_LENGTH ->
          input.codeLength = OptionalInt.of(Math.toIntExact((Long) parse(attribute.type(), json)));
      case CODE_PREFIX -> {
        input.codePrefix = ApiTypes.text(json);
        check(attribute.type(), input.codePrefix);
        rules.format(input);
      }
      default -> {
        Object value = json == null ? null : parse(attribute.type(), json);
        if (attribute == LinkAttribute.TEMPLATE
            && value instanceof String text
            && !text.isEmpty()) {
          var _ = rules.target(UrlTemplate.of(text).directory());
        }
        input.changeSettings(settings -> attribute.set(settings, value));
        input.changeMetadata(metadata -> attribute.set(metadata, value));
      }
    }
  }

  /** Parses and validates a non-null JSON value. */
  static Object parse(ValueType type, @Nullable Object json) throws InvalidValueException {
    Object value =
        switch (type.kind()) {
          case BOOLEAN -> ApiTypes.flag(json, false);
          case INTEGER -> (long) ApiTypes.integer(json);
          case LINE, TEXT -> ApiTypes.text(json);
          case TIME -> ApiTypes.timeOrNothing(json).orElseThrow();
          case LIST -> strings(json);
          case JSON -> throw new IllegalArgumentException("nested values need their own parser");
        };
    check(type, value);
    return value;
  }

  private static List<String> strings(@Nullable Object json) throws InvalidValueException {
    if (!(json instanceof List<?> array)) {
      throw InvalidValueException.shape("must be an array of strings");
    }
    List<String> strings = new ArrayList<>();
    for (Object item : array) {
      strings.add(ApiTypes.text(item));
    }
    return strings;
  }

  private static void check(ValueType type, Object value) throws InvalidValueException {
    Optional<String> violation = type.violation(value);
    if (violation.isPresent()) {
      throw InvalidValueException.value(violation.get());
    }
  }

  static void write(JsonGenerator out, Link link, LinkView view) {
    LinkValues values = new LinkValues(view.urls(), view.states());
    out.writeStartObject();
    for (LinkField field : TABLE) {
      if (field.isShownFor(link)) {
        out.writeName(field.label());
        switch (field.attribute) {
          case RULES -> RuleJson.write(out, link.settings().rules());
          case CLICKS -> view.writeClicks(out, link);
          default -> JsonTree.write(out, values.get(field.attribute, link));
        }
      }
    }
    OwnerJson.writeNames(out, link, view.owners());
    view.writeBroken(out, link);
    out.writeEndObject();
  }
}

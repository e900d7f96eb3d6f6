package gotourl.api.access;

import static gotourl.json.JsonObject.Order.AS_DECLARED;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CompatibilityApiKey;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The request fields that make a new API key a {@link CompatibilityApiKey}. */
final class ApiKeyRegistration {
  private static final JsonType<String> SECRET_TEXT = TEXT.orNull().with("writeOnly", true);

  private static final JsonField<String> VALUE =
      JsonField.of(
          "value",
          SECRET_TEXT.check(
              CompatibilityApiKey::isValid,
              "must be a Shlink API key or a YOURLS signature, with %d to %d ASCII characters and no spaces"
                  .formatted(CompatibilityApiKey.MIN_LENGTH, CompatibilityApiKey.MAX_LENGTH)),
          "An existing Shlink API key or YOURLS signature to register, with %d to %d characters. It implies compatibilityOnly."
              .formatted(CompatibilityApiKey.MIN_LENGTH, CompatibilityApiKey.MAX_LENGTH));
  private static final JsonField<SecretHash> VALUE_SHA256 =
      JsonField.of(
          "valueSha256",
          SECRET_TEXT.to(ApiKeyRegistration::parseHash),
          "The hexadecimal SHA-256 hash of an existing key, as Shlink stores it. Use it instead of value.");
  static final JsonField<Boolean> COMPATIBILITY_ONLY =
      JsonField.of(
          "compatibilityOnly",
          FLAG,
          "Whether the key works only with the Shlink and YOURLS APIs. Such a key cannot have the admin scope. Without a value, it is a new UUID.");
  static final JsonField<Boolean> TIME_LIMITED_TOKENS =
      JsonField.of(
          "timeLimitedTokens",
          FLAG,
          "Whether the server stores the key's value, so that it can accept the time-limited tokens of YOURLS. It implies compatibilityOnly.");

  static final List<JsonField<?>> FIELDS =
      List.of(VALUE, VALUE_SHA256, COMPATIBILITY_ONLY, TIME_LIMITED_TOKENS);

  private static final JsonObject<RequestValues> REQUEST = JsonObject.request(AS_DECLARED, FIELDS);

  private @Nullable String value;
  private final @Nullable SecretHash hash;
  private final @Nullable Boolean isCompatibilityOnly;
  private final boolean acceptsTokens;
  private boolean isGenerated;

  private ApiKeyRegistration(RequestValues body) {
    value = body.find(VALUE).orElse(null);
    hash = body.find(VALUE_SHA256).orElse(null);
    isCompatibilityOnly = body.find(COMPATIBILITY_ONLY).orElse(null);
    acceptsTokens = body.find(TIME_LIMITED_TOKENS).orElse(false);
  }

  /** Removes these fields from a request body and reads them. Returns empty for an ordinary key. */
  static Optional<ApiKeyRegistration> takeFrom(
      Map<String, @Nullable Object> body, FieldErrors faults) {
    Map<String, @Nullable Object> own = new LinkedHashMap<>();
    for (JsonField<?> field : FIELDS) {
      Object json = body.remove(field.name());
      if (json != null) {
        own.put(field.name(), json);
      }
    }
    ApiKeyRegistration registration =
        new ApiKeyRegistration(REQUEST.read(own, new RequestValues(), faults));
    return registration.complete(faults) ? Optional.of(registration) : Optional.empty();
  }

  private static SecretHash parseHash(String text) throws InvalidValueException {
    if (text.length() != 2 * SecretHash.BYTES || !text.chars().allMatch(HexFormat::isHexDigit)) {
      throw InvalidValueException.value("must be 64 hexadecimal digits");
    }
    return SecretHash.of(HexFormat.of().parseHex(text));
  }

  /** Checks the combination of fields, and returns whether they ask for a compatibility key. */
  private boolean complete(FieldErrors faults) {
    if (hash != null && (value != null || acceptsTokens)) {
      faults.add(
          FieldError.value(
              VALUE_SHA256.name(), "cannot be combined with value or timeLimitedTokens"));
    }
    boolean isImplied = value != null || hash != null || acceptsTokens;
    if (isImplied && Boolean.FALSE.equals(isCompatibilityOnly)) {
      faults.add(
          FieldError.value(
              COMPATIBILITY_ONLY.name(),
              "must be true for an existing key or for time-limited tokens"));
    }
    if (value == null && hash == null) {
      value = UUID.randomUUID().toString(); // Shlink's browser extension accepts only UUIDs.
      isGenerated = true;
    }
    return isImplied || Boolean.TRUE.equals(isCompatibilityOnly);
  }

  /** Returns the key's value if the server has generated it, and otherwise an empty string. */
  String generatedValue() {
    return isGenerated ? value() : "";
  }

  /** Returns the name of the field that identifies the key. */
  String keyField() {
    return hash == null ? VALUE.name() : VALUE_SHA256.name();
  }

  String value() {
    return value == null ? "" : value;
  }

  SecretHash hash() {
    return hash == null ? SecretHash.ofText(value()) : hash;
  }

  boolean acceptsTokens() {
    return acceptsTokens;
  }
}

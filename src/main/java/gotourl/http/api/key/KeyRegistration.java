package gotourl.http.api.key;

import gotourl.access.CompatibilityKey;
import gotourl.access.Secret.SecretHash;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.RequestField.Spec;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The request fields that make a new API key a {@link CompatibilityKey}. */
public final class KeyRegistration {
  static final Spec VALUE =
      new Spec(
          "value",
          """
          {"type": ["string", "null"], "writeOnly": true, "description": "An existing Shlink API key or YOURLS signature to register, with %d to %d characters. It implies compatibilityOnly."}
          """
              .formatted(CompatibilityKey.MIN_LENGTH, CompatibilityKey.MAX_LENGTH));

  static final Spec VALUE_SHA256 =
      new Spec(
          "valueSha256",
          """
          {"type": ["string", "null"], "writeOnly": true, "description": "The hexadecimal SHA-256 hash of an existing key, as Shlink stores it. Use it instead of value."}
          """);

  static final Spec COMPATIBILITY_ONLY =
      new Spec(
          "compatibilityOnly",
          """
          {"type": "boolean", "description": "Whether the key works only with the Shlink and YOURLS APIs. Such a key cannot have the admin scope. Without a value, it is a new UUID."}
          """);

  static final Spec TIME_LIMITED_TOKENS =
      new Spec(
          "timeLimitedTokens",
          """
          {"type": "boolean", "description": "Whether the server stores the key's value, so that it can accept the time-limited tokens of YOURLS. It implies compatibilityOnly."}
          """);

  public static final List<Spec> REQUEST_FIELDS =
      List.of(VALUE, VALUE_SHA256, COMPATIBILITY_ONLY, TIME_LIMITED_TOKENS);

  private @Nullable String value;
  private @Nullable SecretHash hash;
  private @Nullable Boolean isCompatibilityOnly;
  private boolean acceptsTokens;
  private boolean isGenerated;

  private KeyRegistration() {}

  /** Removes these fields from a request body and reads them. Returns empty for an ordinary key. */
  public static Optional<KeyRegistration> takeFrom(
      Map<String, @Nullable Object> body, FieldErrors faults) throws ApiException {
    Map<String, @Nullable Object> own = new LinkedHashMap<>();
    for (Spec field : REQUEST_FIELDS) {
      Object json = body.remove(field.name());
      if (json != null) {
        own.put(field.name(), json);
      }
    }
    KeyRegistration registration = new KeyRegistration();
    RequestField.read(own, REQUEST_FIELDS, faults, registration::read);
    return registration.complete(faults) ? Optional.of(registration) : Optional.empty();
  }

  private void read(Spec field, @Nullable Object json) throws InvalidValueException {
    if (field.equals(VALUE)) {
      value = parseValue(ApiTypes.text(json));
    } else if (field.equals(VALUE_SHA256)) {
      hash = parseHash(ApiTypes.text(json));
    } else if (field.equals(COMPATIBILITY_ONLY)) {
      isCompatibilityOnly = ApiTypes.flag(json, false);
    } else {
      acceptsTokens = ApiTypes.flag(json, false);
    }
  }

  private static String parseValue(String text) throws InvalidValueException {
    if (!CompatibilityKey.isValid(text)) {
      throw InvalidValueException.value(
          "must be a Shlink API key or a YOURLS signature, with %d to %d ASCII characters and no spaces"
              .formatted(CompatibilityKey.MIN_LENGTH, CompatibilityKey.MAX_LENGTH));
    }
    return text;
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
  public String generatedValue() {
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

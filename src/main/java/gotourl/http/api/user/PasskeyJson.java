package gotourl.http.api.user;

import gotourl.access.NewCredential;
import gotourl.access.Passkey;
import gotourl.access.PasskeyService;
import gotourl.access.User;
import gotourl.http.api.message.InvalidValueException;
import gotourl.webauthn.AuthenticatorResponse.Assertion;
import gotourl.webauthn.AuthenticatorResponse.Attestation;
import gotourl.webauthn.RelyingParty;
import gotourl.webauthn.WebAuthnVerifier;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The JSON form of passkeys and its schemas. Options and credentials follow WebAuthn Level 3. */
public final class PasskeyJson {

  private static final String PUBLIC_KEY = "public-key";
  private static final String REQUIRED = "required";
  private static final Pattern BASE64URL = Pattern.compile("[A-Za-z0-9_-]*");

  private PasskeyJson() {}

  /** Returns the schemas for the OpenAPI document, by name. */
  public static Map<String, String> schemas() {
    String name =
        """
        "name": {"type": "string", "minLength": 1, "maxLength": %d}\
        """
            .formatted(NewCredential.MAX_NAME_LENGTH);
    Map<String, String> schemas = new LinkedHashMap<>();
    schemas.put(
        "Passkey",
        """
        {"type": "object", "required": ["id", "name", "synced", "createdAt", "lastUsedAt"], "properties": {
          "id": {"type": "string", "description": "The ID used to rename or remove the passkey. It is not the WebAuthn credential ID."},
          "name": {"type": "string"},
          "synced": {"type": "boolean", "description": "Whether the passkey can be synced between devices."},
          "createdAt": {"type": "string", "format": "date-time"},
          "lastUsedAt": {"type": ["string", "null"], "format": "date-time"}}}
        """);
    schemas.put(
        "NewPasskey",
        """
        {"type": "object", "additionalProperties": false, "required": ["name", "credential"], "properties": {
          %s,
          "credential": {"type": "object", "description": "The result of navigator.credentials.create, as WebAuthn's RegistrationResponseJSON."}}}
        """
            .formatted(name));
    schemas.put(
        "PasskeyChange",
        """
        {"type": "object", "additionalProperties": false, "required": ["name"], "properties": {%s}}
        """
            .formatted(name));
    schemas.put(
        "PasswordConfirmation",
        """
        {"type": "object", "additionalProperties": false, "required": ["currentPassword"], "properties": {
          "currentPassword": {"type": "string"}}}
        """);
    schemas.put(
        "PasskeyOptions",
        """
        {"type": "object", "required": ["publicKey"], "properties": {
          "publicKey": {"type": "object", "description": "WebAuthn's PublicKeyCredentialCreationOptionsJSON for a new passkey, or PublicKeyCredentialRequestOptionsJSON for a sign-in. The challenge expires after ten minutes."}}}
        """);
    return schemas;
  }

  static Map<String, @Nullable Object> of(Passkey passkey) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("id", passkey.shortId());
    json.put("name", passkey.name());
    json.put("synced", passkey.isBackupEligible());
    json.put("createdAt", passkey.created());
    json.put("lastUsedAt", passkey.lastUsed().orElse(null));
    return json;
  }

  static Map<String, Object> creationOptions(RelyingParty party, User user, String challenge) {
    Map<String, Object> options = options(challenge);
    options.put("rp", Map.of("id", party.id(), "name", party.id()));
    options.put(
        "user",
        Map.of(
            "id", PasskeyService.userHandle(user),
            "name", user.profile().email(),
            "displayName", user.profile().name()));
    options.put(
        "pubKeyCredParams",
        WebAuthnVerifier.ALGORITHMS.stream()
            .map(algorithm -> Map.of("type", PUBLIC_KEY, "alg", algorithm))
            .toList());
    options.put(
        "excludeCredentials",
        user.passkeys().stream()
            .map(passkey -> Map.of("type", PUBLIC_KEY, "id", passkey.id()))
            .toList());
    options.put(
        "authenticatorSelection",
        Map.of("residentKey", REQUIRED, "requireResidentKey", true, "userVerification", REQUIRED));
    options.put("attestation", "none");
    return Map.of("publicKey", options);
  }

  static Map<String, Object> requestOptions(RelyingParty party, String challenge) {
    Map<String, Object> options = options(challenge);
    options.put("rpId", party.id());
    options.put("userVerification", REQUIRED);
    return Map.of("publicKey", options);
  }

  private static Map<String, Object> options(String challenge) {
    Map<String, Object> options = new LinkedHashMap<>();
    options.put("challenge", challenge);
    options.put("timeout", PasskeyService.TIMEOUT.toMillis());
    return options;
  }

  /** Parses a new credential. Unknown members are ignored, because browsers keep adding some. */
  static Attestation attestation(@Nullable Object json) throws InvalidValueException {
    Object response = member(json, "response");
    return new Attestation(
        binary(response, "clientDataJSON"), binary(response, "attestationObject"));
  }

  /** Parses the credential of a sign-in. Unknown members are ignored. */
  static Assertion assertion(@Nullable Object json) throws InvalidValueException {
    Object response = member(json, "response");
    return new Assertion(
        binary(json, "id"),
        binary(response, "userHandle"),
        binary(response, "clientDataJSON"),
        binary(response, "authenticatorData"),
        binary(response, "signature"));
  }

  private static Object member(@Nullable Object json, String name) throws InvalidValueException {
    Object value = json instanceof Map<?, ?> members ? members.get(name) : null;
    if (value == null) {
      throw InvalidValueException.shape("must be a WebAuthn credential that has " + name);
    }
    return value;
  }

  private static String binary(@Nullable Object json, String name) throws InvalidValueException {
    if (member(json, name) instanceof String text
        && text.length() % 4 != 1
        && BASE64URL.matcher(text).matches()) {
      return text;
    }
    throw InvalidValueException.shape("must have " + name + " in base64url, without padding");
  }
}

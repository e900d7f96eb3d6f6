package gotourl.api.access;

import static gotourl.json.JsonObject.Order.AS_DECLARED;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.OBJECT;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;

import gotourl.access.Passkey;
import gotourl.access.PasskeyService;
import gotourl.access.User;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.RequestValues;
import gotourl.webauthn.WebAuthnVerifier;
import gotourl.webauthn.WebAuthnVerifier.AuthenticatorResponse.Assertion;
import gotourl.webauthn.WebAuthnVerifier.AuthenticatorResponse.Attestation;
import gotourl.webauthn.WebAuthnVerifier.RelyingParty;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The JSON form of passkeys. Options and credentials follow WebAuthn Level 3. */
final class PasskeyJson {

  private static final String PUBLIC_KEY = "public-key";
  private static final String REQUIRED = "required";
  private static final Pattern BASE64URL = Pattern.compile("[A-Za-z0-9_-]*");

  static final JsonObject<Passkey> PASSKEY =
      new JsonObject<Passkey>()
          .field("id", TEXT, Passkey::shortId)
          .doc("The ID used to rename or remove the passkey. It is not the WebAuthn credential ID.")
          .field("name", TEXT, Passkey::name)
          .field("synced", FLAG, Passkey::isBackupEligible)
          .doc("Whether the passkey can be synced between devices.")
          .field("createdAt", TIME, Passkey::created)
          .field("lastUsedAt", TIME.asOptional(), Passkey::lastUsed)
          .named("Passkey");

  static final JsonField<Attestation> CREDENTIAL =
      JsonField.of(
          "credential",
          OBJECT.readBy(PasskeyJson::attestation),
          "The result of navigator.credentials.create, as WebAuthn's RegistrationResponseJSON.");
  static final JsonField<Assertion> ASSERTION =
      JsonField.of(
          "passkey",
          OBJECT.readBy(PasskeyJson::assertion),
          "The result of navigator.credentials.get, as WebAuthn's AuthenticationResponseJSON.");

  static final JsonObject<RequestValues> NEW_PASSKEY =
      JsonObject.request(AS_DECLARED, AccountJson.NAME.required(), CREDENTIAL.required())
          .named("NewPasskey");
  static final JsonObject<RequestValues> CHANGE =
      JsonObject.request(AS_DECLARED, AccountJson.NAME.required()).named("PasskeyChange");
  static final JsonObject<RequestValues> SIGN_IN =
      JsonObject.request(AS_DECLARED, ASSERTION.required(), AccountJson.REMEMBER);

  static final JsonObject<Object> OPTIONS =
      JsonObject.of(
              "publicKey",
              OBJECT.describe(
                  "WebAuthn's PublicKeyCredentialCreationOptionsJSON for a new passkey, or PublicKeyCredentialRequestOptionsJSON for a sign-in. The challenge expires after ten minutes."))
          .named("PasskeyOptions");

  private PasskeyJson() {}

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
    return options;
  }

  static Map<String, Object> requestOptions(RelyingParty party, String challenge) {
    Map<String, Object> options = options(challenge);
    options.put("rpId", party.id());
    options.put("userVerification", REQUIRED);
    return options;
  }

  private static Map<String, Object> options(String challenge) {
    Map<String, Object> options = new LinkedHashMap<>();
    options.put("challenge", challenge);
    options.put("timeout", PasskeyService.TIMEOUT.toMillis());
    return options;
  }

  /** Parses a new credential. Unknown members are ignored, because browsers keep adding some. */
  private static Attestation attestation(@Nullable Object json) throws InvalidValueException {
    Object response = member(json, "response");
    return new Attestation(
        binary(response, "clientDataJSON"), binary(response, "attestationObject"));
  }

  /** Parses the credential of a sign-in. Unknown members are ignored. */
  private static Assertion assertion(@Nullable Object json) throws InvalidValueException {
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

package gotourl.api.access;

import static gotourl.json.JsonObject.Order.AS_DECLARED;
import static gotourl.json.JsonType.TEXT;

import gotourl.access.TwoFactorService.Setup;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.RequestValues;
import gotourl.qr.ImageStyle;
import gotourl.qr.QrCode;
import gotourl.qr.SvgImage;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The JSON forms with which users set up two-factor authentication. */
final class TwoFactorJson {

  /** A setup, with the host name and email address under which the app lists it. */
  record SetupView(Setup setup, String issuer, String account) {

    String uri() {
      return "otpauth://totp/%1$s:%2$s?secret=%3$s&issuer=%1$s"
          .formatted(encode(issuer), encode(account), setup.secret());
    }

    /** The longest host name and email address fit at the lowest level of error correction. */
    String qrCode() {
      return SvgImage.draw(
          QrCode.of(uri(), QrCode.ErrorCorrection.LOW).orElseThrow(), ImageStyle.PLAIN);
    }

    private static String encode(String text) {
      return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
  }

  static final JsonField<String> SETUP_TOKEN =
      JsonField.of("setupToken", TEXT, "The token that finishes the setup within 30 minutes.");

  static final JsonObject<RequestValues> SETUP_REQUEST =
      JsonObject.request(AS_DECLARED, AccountJson.EMAIL.required(), AccountJson.PASSWORD.required())
          .named("TwoFactorSetupRequest");

  static final JsonObject<SetupView> SETUP =
      new JsonObject<SetupView>()
          .field("secret", TEXT, view -> view.setup.secret())
          .doc("The key for the authenticator app, in Base32.")
          .field("uri", TEXT, SetupView::uri)
          .doc("The otpauth URI that the QR code contains.")
          .field("qrCode", TEXT, SetupView::qrCode)
          .doc("The QR code, as an SVG document.")
          .field(SETUP_TOKEN, view -> view.setup.token())
          .named("TwoFactorSetup");

  static final JsonObject<RequestValues> CONFIRMATION =
      JsonObject.request(
              AS_DECLARED,
              SETUP_TOKEN.required(),
              JsonField.of(AccountJson.CODE.name(), TEXT, "The app's current code.").required(),
              AccountJson.REMEMBER)
          .named("TwoFactorConfirmation");

  static final JsonObject<List<String>> RECOVERY_CODES =
      JsonObject.of(
              "recoveryCodes",
              TEXT.list().describe("Codes that each work once. Only this response has them."))
          .named("RecoveryCodes");

  private TwoFactorJson() {}
}

package gotourl.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.TwoFactorService.Setup;
import gotourl.access.UserProfile;
import gotourl.api.access.TwoFactorJson.SetupView;
import gotourl.qr.Scanner;
import gotourl.qr.SvgRaster;
import org.junit.jupiter.api.Test;

class TwoFactorJsonTest {

  private static final Setup SETUP = new Setup("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", "token");

  @Test
  void theQrCodeContainsTheUriThatAppsExpect() throws Exception {
    SetupView view = new SetupView(SETUP, "go.example", "zoë+links@example.org");

    assertThat(Scanner.read(SvgRaster.draw(view.qrCode())))
        .isEqualTo(
            "otpauth://totp/go.example:zo%C3%AB%2Blinks%40example.org"
                + "?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=go.example");
  }

  @Test
  void theLongestNamesFitIntoAQrCode() {
    String email = "語".repeat(UserProfile.MAX_EMAIL_LENGTH - 2) + "@語";

    assertThat(new SetupView(SETUP, "h".repeat(253), email).qrCode()).contains("<svg");
  }
}

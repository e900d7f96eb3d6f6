package gotourl.qr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import gotourl.qr.ImageStyle.Fault;
import gotourl.qr.ImageStyle.Invalid;
import gotourl.qr.ImageStyle.StyleRequest;
import gotourl.qr.ImageStyle.Valid;
import gotourl.qr.QrCode.ErrorCorrection;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImageStyleTest {

  private static final StyleRequest NOTHING = new StyleRequest(null, null, null, null, null, null);

  @Test
  void theDefaultIsBlackOnWhite() {
    assertThat(ImageStyle.parse(NOTHING))
        .isEqualTo(new Valid(ImageStyle.PLAIN, ErrorCorrection.MEDIUM));
  }

  @Test
  void requestedOptionsAreApplied() {
    assertThat(ImageStyle.parse(new StyleRequest("512", "0", "1a2B3c", "#fed", "q", "300")))
        .isEqualTo(
            new Valid(
                new ImageStyle(512, 0, new Colour(0x1A2B3C), new Colour(0xFFEEDD), 300),
                ErrorCorrection.QUARTILE));
  }

  @Test
  void allErrorsAreReportedAtOnce() {
    assertThat(ImageStyle.parse(new StyleRequest("63", "17", "red", "12345", "X", "0")))
        .isEqualTo(
            new Invalid(
                List.of(
                    new Fault("size", "must be a number from 64 to 4096"),
                    new Fault("margin", "must be a number from 0 to 16"),
                    new Fault("color", "must be three or six hexadecimal digits, like 1a2b3c"),
                    new Fault("background", "must be three or six hexadecimal digits, like 1a2b3c"),
                    new Fault("errorCorrection", "must be L, M, Q or H"),
                    new Fault("dpi", "must be a number from 72 to 2400"))));
  }

  @Test
  void invalidNumbersAreRefused() {
    for (String size :
        List.of("", "-64", "+64", "4097", "99999999999", "1e2", "٦٤٤", " 64", "0x64")) {
      assertFault(new StyleRequest(size, null, null, null, null, null), "size");
    }
    for (String margin : List.of("", "-1", "17", "1.5")) {
      assertFault(new StyleRequest(null, margin, null, null, null, null), "margin");
    }
  }

  @Test
  void invalidColoursAreRefused() {
    for (String colour :
        List.of("", "#", "12345678", "##12345", "١٢٣٤٥٦", "ggg", "\"/>", "0x1234")) {
      assertFault(new StyleRequest(null, null, colour, null, null, null), "color");
      assertFault(new StyleRequest(null, null, null, colour, null, null), "background");
    }
  }

  @Test
  void theCodeMustBeClearlyDarkerThanTheBackground() {
    assertFault(new StyleRequest(null, null, "fff", "000", null, null), "color");
    assertFault(new StyleRequest(null, null, "777", "777", null, null), "color");
    assertFault(new StyleRequest(null, null, "aaaaaa", null, null, null), "color");
    assertFault(new StyleRequest(null, null, null, "555555", null, null), "color");
    assertThat(parsed(new StyleRequest(null, null, "0000ff", "ffff00", null, null)))
        .isInstanceOf(Valid.class);
  }

  @Test
  void aCodeWithTheMinimumContrastCanBeScanned() throws IOException {
    Colour grey = new Colour(0x949494);
    ImageStyle style = new ImageStyle(300, 4, grey, Colour.WHITE);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ImageStyle(300, 4, new Colour(0x959595), Colour.WHITE));
    QrCode code = QrCode.of("https://go.example/x", ErrorCorrection.MEDIUM).orElseThrow();
    assertThat(Scanner.read(PngImage.draw(code, style).orElseThrow()))
        .isEqualTo("https://go.example/x");
  }

  private static void assertFault(StyleRequest wish, String part) {
    assertThat(parsed(wish)).as("%s", wish).isInstanceOf(Invalid.class);
    if (parsed(wish) instanceof Invalid(List<Fault> faults)) {
      assertThat(faults).extracting(Fault::part).as("%s", wish).containsExactly(part);
    }
  }

  private static ImageStyle.Parsed parsed(StyleRequest wish) {
    return ImageStyle.parse(wish);
  }
}

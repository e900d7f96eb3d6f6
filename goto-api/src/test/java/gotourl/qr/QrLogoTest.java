package gotourl.qr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.zxing.qrcode.decoder.Decoder;
import gotourl.qr.QrCode.ErrorCorrection;
import gotourl.support.Seed;
import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class QrLogoTest {

  private static final String URL = "https://go.example/Ab3xYz9";
  private static final String LONG_URL =
      "https://campaigns.example.com/" + "autumn-sale/".repeat(20);
  private static final Colour NAVY = new Colour(0x12345A);
  private static final Colour CREAM = new Colour(0xFFEEDD);

  @Test
  @Tag("long")
  void everyVariantCanBeScanned() throws Exception {
    List<QrLogo> logos =
        List.of(
            QrLogo.decode(TestLogos.png(1, 1, (_, _) -> 0xFF000000)),
            QrLogo.decode(TestLogos.red(400, 60)),
            QrLogo.decode(TestLogos.red(30, 90)),
            QrLogo.decode(
                TestLogos.png(
                    200, 200, (x, y) -> Math.hypot(x - 100, y - 100) < 90 ? 0xC0000080 : 0)));
    List<String> texts = List.of("http://a.io/x", URL, URL + "?qr=1", LONG_URL + "?qr=1");
    for (String text : texts) {
      for (QrLogo logo : logos) {
        QrCode code = QrCode.withLogo(text, logo).orElseThrow();
        int small = 3 * ImageStyle.PLAIN.minSize(code);
        List<ImageStyle> styles =
            List.of(
                new ImageStyle(small, 4, Colour.BLACK, Colour.WHITE),
                new ImageStyle(600, 2, NAVY, CREAM));
        // To save time, a normal run tests only one style per combination of text and logo. The
        // styles alternate, so every text and every logo is still tested in both styles.
        for (int i = 0; i < Seed.rounds(1, styles.size()); i++) {
          ImageStyle style =
              styles.get((texts.indexOf(text) + logos.indexOf(logo) + i) % styles.size());
          String variant = "%s, %d x %d, %s".formatted(text, logo.width(), logo.height(), style);
          byte[] png = PngImage.draw(code, style).orElseThrow();
          assertThat(Scanner.read(png)).as(variant).isEqualTo(text);
          assertThat(Scanner.read(SvgRaster.draw(SvgImage.draw(code, style))))
              .as(variant)
              .isEqualTo(text);
        }
      }
    }
  }

  @Test
  @Tag("slow")
  void theLargestImageCanBeScannedAndStaysSmall() throws Exception {
    QrCode code = QrCode.withLogo(URL, QrLogo.decode(TestLogos.red(512, 512))).orElseThrow();
    ImageStyle style = new ImageStyle(ImageStyle.MAX_SIZE, 4, NAVY, CREAM);
    byte[] png = PngImage.draw(code, style).orElseThrow();
    assertThat(png).hasSizeLessThan(200_000);
    assertThat(Scanner.read(png)).isEqualTo(URL);
    assertThat(Scanner.read(SvgRaster.draw(SvgImage.draw(code, style)))).isEqualTo(URL);
  }

  @Test
  void aCodeOfAnyVersionSurvivesALogoThatInvertsEveryModuleBehindIt() throws Exception {
    List<QrLogo> logos =
        List.of(
            QrLogo.decode(TestLogos.red(8, 8)),
            QrLogo.decode(TestLogos.red(24, 8)),
            QrLogo.decode(TestLogos.red(400, 1)),
            QrLogo.decode(TestLogos.red(8, 32)));
    for (int length = 1; length <= 1_273; length += 1 + length / 20) {
      String text = "x".repeat(length);
      QrCode plain = QrCode.of(text, ErrorCorrection.HIGH).orElseThrow();
      int size = plain.size();
      for (QrLogo logo : logos) {
        LogoArea area = LogoArea.fit(logo, size);
        boolean[][] modules = new boolean[size][size];
        for (int y = 0; y < size; y++) {
          for (int x = 0; x < size; x++) {
            modules[y][x] = plain.isDark(x, y) ^ area.contains(x, y);
          }
        }
        assertThat(new Decoder().decode(modules).getText()).as("%s", area).isEqualTo(text);
        // The logo must leave nine modules free on each side (18 in total), so that it covers
        // neither the three corner squares (finder patterns) nor the format information next to
        // them.
        assertThat(size - Math.max(area.columns(), area.rows())).isGreaterThanOrEqualTo(18);
      }
    }
  }

  @Test
  void theLogoIsCentredOnClearedModulesAndKeepsItsAspectRatio() throws Exception {
    QrCode code = QrCode.withLogo(URL, QrLogo.decode(TestLogos.red(300, 100))).orElseThrow();
    int module = 10;
    int size = module * ImageStyle.PLAIN.minSize(code);
    ImageStyle style = new ImageStyle(size, 4, NAVY, CREAM);
    byte[] png = PngImage.draw(code, style).orElseThrow();
    assertThat(Scanner.level(png)).isEqualTo("H");
    for (BufferedImage image :
        List.of(Scanner.image(png), SvgRaster.draw(SvgImage.draw(code, style)))) {
      Rectangle logo = boundsOf(TestLogos.RED, image);
      assertThat(logo.width).isGreaterThan(size / 4).isCloseTo(3 * logo.height, within(3));
      assertThat(logo.getCenterX()).isCloseTo(size / 2.0, within(1.0));
      assertThat(logo.getCenterY()).isCloseTo(size / 2.0, within(1.0));
      logo.grow(module / 2 - 1, module / 2 - 1);
      assertThat(image.getRGB(logo.x, logo.y, logo.width, logo.height, null, 0, logo.width))
          .containsOnly(TestLogos.RED, 0xFFFFEEDD);
    }
  }

  @Test
  void scalingAveragesAreasAndBlendsWithTheBackground() throws Exception {
    QrLogo stripes = QrLogo.decode(TestLogos.png(3, 3, (x, _) -> x == 1 ? 0xFFFFFFFF : 0xFF000000));
    assertThat(new ScaledLogo(stripes, 2, 2, CREAM).rgb(1, 1)).isEqualTo(0x555555);
    assertThat(new ScaledLogo(stripes, 3, 3, CREAM).rgb(1, 1)).isEqualTo(0xFFFFFF);
    assertThat(new ScaledLogo(stripes, 6, 6, CREAM).rgb(1, 0)).isEqualTo(0x404040);
    QrLogo halfClear =
        QrLogo.decode(TestLogos.png(2, 1, (x, _) -> x == 0 ? 0xFF0000FF : 0x00FF0000));
    assertThat(new ScaledLogo(halfClear, 1, 1, new Colour(0x00FE01)).rgb(0, 0)).isEqualTo(0x007F80);
  }

  private static Rectangle boundsOf(int argb, BufferedImage image) {
    Rectangle bounds = new Rectangle(-1, -1);
    for (int y = 0; y < image.getHeight(); y++) {
      for (int x = 0; x < image.getWidth(); x++) {
        if (image.getRGB(x, y) == argb) {
          bounds.add(new Rectangle(x, y, 1, 1));
        }
      }
    }
    return bounds;
  }
}

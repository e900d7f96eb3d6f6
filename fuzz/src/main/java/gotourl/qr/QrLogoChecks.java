package gotourl.qr;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.qr.PngHeader.ColourType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DeflaterOutputStream;

/** The part of the target "Page" that needs the package-private PNG classes. */
public final class QrLogoChecks {
  private static final ImageStyle STYLE = new ImageStyle(64, 0, Colour.BLACK, Colour.WHITE);

  private QrLogoChecks() {}

  /** Returns an argument of {@link #toFile} for each color type and bit depth. */
  public static List<String> seeds() {
    List<String> seeds = new ArrayList<>();
    for (ColourType type : ColourType.values()) {
      for (int depth : type.depths) {
        PngHeader header = new PngHeader(3, 3, depth, type, false);
        String row = "\0".repeat(header.rowBytes(3));
        String palette = type == ColourType.PALETTE ? "~PLTEabcdef" : "";
        String transparency = "~tRNS" + "\0\0".repeat(type.samples);
        seeds.add(
            text(header) + palette + transparency + "~rows\1" + row + "\3" + row + "\4" + row);
      }
    }
    seeds.add(text(new PngHeader(8, 8, 8, ColourType.GREY, true)) + "~rows" + "\2".repeat(79));
    return seeds;
  }

  private static String text(PngHeader header) {
    return "IHDR" + ISO_8859_1.decode(header.toChunk().content());
  }

  /**
   * Builds a PNG file with valid lengths and checksums. Tildes separate the chunks, which start
   * with their names. The chunk "rows" is compressed into an IDAT chunk.
   */
  public static byte[] toFile(String text) throws IOException {
    List<PngChunk> chunks = new ArrayList<>();
    for (String chunk : (text + "~IEND").split("~", -1)) {
      if (chunk.length() >= 4) {
        byte[] content = chunk.substring(4).getBytes(ISO_8859_1);
        chunks.add(
            chunk.startsWith("rows")
                ? PngChunk.of("IDAT", deflate(content))
                : PngChunk.of(chunk.substring(0, 4), content));
      }
    }
    return PngChunk.write(chunks);
  }

  private static byte[] deflate(byte[] bytes) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (DeflaterOutputStream out = new DeflaterOutputStream(compressed)) {
      out.write(bytes);
    }
    return compressed.toByteArray();
  }

  /** Checks that an accepted logo has the pixels that the JDK decodes, and can be drawn. */
  public static void check(byte[] file) throws IOException, InvalidLogoException {
    QrLogo logo;
    try {
      logo = QrLogo.decode(file);
    } catch (InvalidLogoException e) {
      assertThat(e.reason()).matches("The logo [ -~]+\\.");
      return;
    }
    PngHeader header = new PngDecoder(file).header();
    int[] expected = TestLogos.pixels(essentialChunks(file, header));
    boolean mayHaveColourKey = header.type() == ColourType.GREY || header.type() == ColourType.RGB;
    int[] pixels = new int[expected.length];
    for (int i = 0; i < pixels.length; i++) {
      pixels[i] =
          logo.argb(i % logo.width(), i / logo.width()) | (mayHaveColourKey ? 0xFF000000 : 0);
    }
    assertThat(pixels).isEqualTo(expected);
    QrCode code = QrCode.withLogo("https://s.example/a", logo).orElseThrow();
    assertThat(QrLogo.decode(PngImage.draw(code, STYLE).orElseThrow()).width()).isEqualTo(64);
  }

  /** Leaves out the chunks that Goto ignores, because the JDK validates them, and the color key. */
  private static byte[] essentialChunks(byte[] file, PngHeader header) throws InvalidLogoException {
    List<PngChunk> chunks = new ArrayList<>(List.of(header.toChunk()));
    String names = header.type() == ColourType.PALETTE ? "PLTE|tRNS|IDAT" : "IDAT";
    ByteBuffer rest = PngChunk.open(file);
    for (PngChunk chunk = PngChunk.read(rest);
        !chunk.name().equals("IEND");
        chunk = PngChunk.read(rest)) {
      if (chunk.name().matches(names) && chunk.length() > 0) {
        chunks.add(chunk);
      }
    }
    chunks.add(PngChunk.of("IEND", new byte[0]));
    return PngChunk.write(chunks);
  }
}

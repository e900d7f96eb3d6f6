package gotourl.qr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import gotourl.qr.PngHeader.ColourType;
import gotourl.support.Seed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;

class PngDecoderTest {

  /**
   * The Adam7 interlacing pass of each pixel in an 8 by 8 block, as shown in the PNG specification.
   */
  private static final String ADAM7 =
      "16462646"
          + "77777777"
          + "56565656"
          + "77777777"
          + "36463646"
          + "77777777"
          + "56565656"
          + "77777777";

  private static final PngChunk END = PngChunk.of("IEND", new byte[0]);
  private static final PngChunk ONE_GREY_PIXEL = header(1, 1, 8, ColourType.GREY);

  private final Random random = new Random(Seed.next("PngDecoderTest"));

  @Test
  void decodesEveryColourTypeDepthAndFilterLikeImageIo() throws Exception {
    for (ColourType type : ColourType.values()) {
      for (int depth : type.depths) {
        for (int round = 0; round < 24; round++) {
          // In an image that is less than 5 pixels wide or high, some Adam7 passes are empty.
          int limit = round < 12 ? 5 : 40;
          PngHeader header =
              new PngHeader(
                  random.nextInt(1, limit), random.nextInt(1, limit), depth, type, round % 2 == 0);
          byte[] file = PngChunk.write(randomImage(header));
          assertThat(new PngDecoder(file).decode())
              .as("%s", header)
              .isEqualTo(TestLogos.pixels(file));
        }
      }
    }
  }

  @Test
  void onlyTheExactColourOfATrnsChunkIsTransparent() throws Exception {
    assertThat(decode(header(2, 1, 2, ColourType.GREY), trns(0, 1), data(0, 0b01_10_0000)))
        .containsExactly(0x00555555, 0xFFAAAAAA);
    assertThat(decode(header(2, 1, 16, ColourType.GREY), trns(128, 1), data(0, 128, 1, 128, 2)))
        .containsExactly(0x00808080, 0xFF808080);
    assertThat(
            decode(
                header(2, 1, 8, ColourType.RGB), trns(0, 1, 0, 2, 0, 3), data(0, 1, 2, 3, 1, 2, 4)))
        .containsExactly(0x00010203, 0xFF010204);
  }

  @Test
  void skipsAncillaryChunks() throws Exception {
    assertThat(decode(ONE_GREY_PIXEL, chunk("tEXt", 'a', 0, 'b'), data(0, 7)))
        .containsExactly(0xFF070707);
  }

  @Test
  void namesWhatIsWrongWithAFile() throws IOException {
    PngChunk pixel = data(0, 7);
    PngChunk indexed = header(1, 1, 8, ColourType.PALETTE);
    PngChunk palette = chunk("PLTE", 1, 2, 3);
    assertRejected("not a PNG file", new byte[0]);
    assertRejected("not a PNG file", new byte[] {'G', 'I', 'F', '8', '9', 'a', 1, 0, 1, 0});
    assertRejected("does not start with an IHDR", file(pixel));
    assertRejected("width or height", file(header(0, 1, 8, ColourType.GREY), pixel));
    assertRejected("cannot have bit depth 4", file(header(1, 1, 4, ColourType.RGB), pixel));
    assertRejected("unexpected ABCD chunk", file(ONE_GREY_PIXEL, chunk("ABCD"), pixel));
    assertRejected("invalid name", file(ONE_GREY_PIXEL, chunk("a<b>"), pixel));
    assertRejected("ends before the last row", file(ONE_GREY_PIXEL));
    assertRejected("ends before the last row", file(ONE_GREY_PIXEL, data(0)));
    assertRejected("does not end after", file(ONE_GREY_PIXEL, data(0, 7, 0, 7)));
    assertRejected("cannot be decompressed", file(ONE_GREY_PIXEL, chunk("IDAT", 1, 2, 3)));
    assertRejected("unknown filter type 5", file(ONE_GREY_PIXEL, data(5, 7)));
    assertRejected("tRNS chunk has an invalid length", file(ONE_GREY_PIXEL, trns(1), pixel));
    assertRejected("palette is missing", file(indexed, pixel));
    assertRejected("not in the palette", file(indexed, palette, pixel));
    assertRejected("longer than the palette", file(indexed, palette, trns(1, 2), pixel));
    assertRejected("follows the image data", file(indexed, pixel, palette));
    byte[] whole = file(ONE_GREY_PIXEL, pixel);
    for (int length = 8; length < whole.length; length++) {
      assertRejected("truncated", Arrays.copyOf(whole, length));
    }
    whole[20] ^= 1;
    assertRejected("IHDR chunk has a wrong checksum", whole);
  }

  @Test
  void limitsBytesAndPixelsBeforeDecoding() throws Exception {
    assertRejected("larger than 64 KiB", new byte[QrLogo.MAX_FILE_BYTES + 1]);
    for (int[] size : new int[][] {{1_025, 1_024}, {4_097, 1}, {65_536, 65_536}}) {
      assertRejected(
          size[0] + " x " + size[1] + " pixels",
          file(header(size[0], size[1], 16, ColourType.RGB_ALPHA)));
    }
    assertThat(QrLogo.decode(TestLogos.red(2_048, 512)).argb(2_047, 511)).isEqualTo(TestLogos.RED);
  }

  @Test
  void aChangedChunkIsDecodedOrRejectedButNeverCrashesTheDecoder() throws IOException {
    List<ColourType> types = List.of(ColourType.values());
    int rejected = 0;
    for (int round = 0; round < 2_000; round++) {
      ColourType type = types.get(round % types.size());
      List<PngChunk> chunks = randomImage(new PngHeader(9, 9, 8, type, random.nextBoolean()));
      ByteBuffer content = chunks.get(random.nextInt(chunks.size() - 1)).content();
      if (content.hasRemaining()) {
        content.put(random.nextInt(content.limit()), (byte) random.nextInt(256));
      }
      try {
        assertThat(QrLogo.decode(PngChunk.write(chunks)).width()).isPositive();
      } catch (InvalidLogoException _) {
        rejected++;
      }
    }
    assertThat(rejected).isBetween(1, 1_999);
  }

  /**
   * Returns the chunks of an image with random pixels. Random bytes are valid image data as long as
   * each row starts with a known filter type and the palette has an entry for every index.
   */
  private List<PngChunk> randomImage(PngHeader header) throws IOException {
    List<PngChunk> chunks = new ArrayList<>(List.of(header.toChunk()));
    if (header.type() == ColourType.PALETTE) {
      int colours = 1 << header.depth();
      chunks.add(PngChunk.of("PLTE", randomBytes(3 * colours)));
      chunks.add(PngChunk.of("tRNS", randomBytes(random.nextInt(1, colours + 1))));
    }
    ByteArrayOutputStream rows = new ByteArrayOutputStream();
    for (char pass : (header.isInterlaced() ? "1234567" : "*").toCharArray()) {
      for (int y = 0; y < header.height(); y++) {
        String passes = ADAM7.substring(y % 8 * 8);
        long pixels =
            IntStream.range(0, header.width())
                .filter(x -> pass == '*' || passes.charAt(x % 8) == pass)
                .count();
        if (pixels > 0) {
          rows.write(random.nextInt(5));
          rows.writeBytes(randomBytes(header.rowBytes((int) pixels)));
        }
      }
    }
    byte[] data = deflate(rows.toByteArray());
    int split = random.nextInt(1, data.length);
    chunks.add(PngChunk.of("IDAT", Arrays.copyOf(data, split)));
    chunks.add(PngChunk.of("IDAT", Arrays.copyOfRange(data, split, data.length)));
    chunks.add(END);
    return chunks;
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static void assertRejected(String reason, byte[] file) {
    assertThatExceptionOfType(InvalidLogoException.class)
        .isThrownBy(() -> QrLogo.decode(file))
        .withMessageContaining(reason);
  }

  private static int[] decode(PngChunk... chunks) throws InvalidLogoException {
    return new PngDecoder(file(chunks)).decode();
  }

  private static byte[] file(PngChunk... chunks) {
    List<PngChunk> all = new ArrayList<>(List.of(chunks));
    all.add(END);
    return PngChunk.write(all);
  }

  private static PngChunk header(int width, int height, int depth, ColourType type) {
    return new PngHeader(width, height, depth, type, false).toChunk();
  }

  private static PngChunk trns(int... content) {
    return chunk("tRNS", content);
  }

  private static PngChunk data(int... rows) throws IOException {
    return PngChunk.of("IDAT", deflate(bytes(rows)));
  }

  private static PngChunk chunk(String name, int... content) {
    return PngChunk.of(name, bytes(content));
  }

  private static byte[] bytes(int... values) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    IntStream.of(values).forEach(bytes::write);
    return bytes.toByteArray();
  }

  private static byte[] deflate(byte[] bytes) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (DeflaterOutputStream out = new DeflaterOutputStream(compressed)) {
      out.write(bytes);
    }
    return compressed.toByteArray();
  }
}

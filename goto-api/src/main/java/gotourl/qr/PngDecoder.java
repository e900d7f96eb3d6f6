package gotourl.qr;

import static gotourl.qr.InvalidLogoException.damaged;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Decodes one PNG file of any colour type, bit depth and interlace method. It treats all colours as
 * sRGB, and reads only the default image of an animation. Source: W3C, "Portable Network Graphics",
 * third edition, sections 7 to 10.
 */
final class PngDecoder {

  /** The pixels of one pass over the image: where they start, and how far apart they are. */
  private record Pass(int left, int top, int stepX, int stepY) {}

  private static final List<Pass> SEQUENTIAL = List.of(new Pass(0, 0, 1, 1));

  private static final List<Pass> ADAM7 =
      List.of(
          new Pass(0, 0, 8, 8),
          new Pass(4, 0, 8, 8),
          new Pass(0, 4, 4, 8),
          new Pass(2, 0, 4, 4),
          new Pass(0, 2, 2, 4),
          new Pass(1, 0, 2, 2),
          new Pass(0, 1, 1, 2));

  private final PngHeader header;
  private final PngColours colours;
  private final ByteArrayOutputStream compressed = new ByteArrayOutputStream();

  /** Reads the chunks of a file, but does not decompress the image yet. */
  PngDecoder(byte[] file) throws InvalidLogoException {
    ByteBuffer rest = PngChunk.open(file);
    header = PngHeader.parse(PngChunk.read(rest));
    PngChunk palette = null;
    PngChunk transparency = null;
    for (PngChunk chunk = PngChunk.read(rest);
        !chunk.name().equals("IEND");
        chunk = PngChunk.read(rest)) {
      switch (chunk.name()) {
        case "PLTE" -> palette = requireFirst(chunk, palette);
        case "tRNS" -> transparency = requireFirst(chunk, transparency);
        case "IDAT" -> compressed.write(file, chunk.content().arrayOffset(), chunk.length());
        default -> {
          if (chunk.isCritical()) {
            throw damaged("it has an unexpected " + chunk.name() + " chunk");
          }
        }
      }
    }
    colours = new PngColours(header, palette, transparency);
  }

  private PngChunk requireFirst(PngChunk chunk, @Nullable PngChunk earlier)
      throws InvalidLogoException {
    if (earlier != null || compressed.size() > 0) {
      throw damaged("the " + chunk.name() + " chunk is repeated or follows the image data");
    }
    return chunk;
  }

  PngHeader header() {
    return header;
  }

  /** Returns the ARGB pixels, row by row. The caller must have checked the header's dimensions. */
  int[] decode() throws InvalidLogoException {
    int[] pixels = new int[header.width() * header.height()];
    try (Inflater inflater = new Inflater()) {
      inflater.setInput(compressed.toByteArray());
      for (Pass pass : header.isInterlaced() ? ADAM7 : SEQUENTIAL) {
        if (pass.left < header.width()) {
          decodePass(pass, inflater, pixels);
        }
      }
      if (inflater.inflate(new byte[1]) > 0 || !inflater.finished()) {
        throw damaged("the image data does not end after the last row");
      }
    } catch (DataFormatException _) {
      throw damaged("the image data cannot be decompressed");
    }
    return pixels;
  }

  private void decodePass(Pass pass, Inflater inflater, int[] pixels)
      throws InvalidLogoException, DataFormatException {
    int columns = Math.ceilDiv(header.width() - pass.left, pass.stepX);
    byte[] filter = new byte[1];
    byte[] above = new byte[header.rowBytes(columns)];
    for (int y = pass.top; y < header.height(); y += pass.stepY) {
      byte[] row = new byte[above.length];
      inflateFully(inflater, filter);
      inflateFully(inflater, row);
      unfilter(Byte.toUnsignedInt(filter[0]), row, above);
      for (int column = 0; column < columns; column++) {
        pixels[y * header.width() + pass.left + column * pass.stepX] = colours.argb(row, column);
      }
      above = row;
    }
  }

  private static void inflateFully(Inflater inflater, byte[] bytes)
      throws InvalidLogoException, DataFormatException {
    // The inflater has all of its input, so it stops early only if the data is incomplete.
    if (inflater.inflate(bytes) < bytes.length) {
      throw damaged("the image data ends before the last row");
    }
  }

  /** Adds to each byte the value that the row's filter predicts from its neighbours. */
  private void unfilter(int filter, byte[] row, byte[] above) throws InvalidLogoException {
    int pixelBytes = header.rowBytes(1);
    for (int i = 0; i < row.length; i++) {
      int left = i < pixelBytes ? 0 : Byte.toUnsignedInt(row[i - pixelBytes]);
      int up = Byte.toUnsignedInt(above[i]);
      int upLeft = i < pixelBytes ? 0 : Byte.toUnsignedInt(above[i - pixelBytes]);
      int predicted =
          switch (filter) {
            case 0 -> 0;
            case 1 -> left;
            case 2 -> up;
            case 3 -> (left + up) / 2;
            case 4 -> paeth(left, up, upLeft);
            default -> throw damaged("a row has the unknown filter type " + filter);
          };
      row[i] = (byte) (row[i] + predicted);
    }
  }

  private static int paeth(int left, int up, int upLeft) {
    int estimate = left + up - upLeft;
    int toLeft = Math.abs(estimate - left);
    int toUp = Math.abs(estimate - up);
    int toUpLeft = Math.abs(estimate - upLeft);
    if (toLeft <= toUp && toLeft <= toUpLeft) {
      return left;
    }
    return toUp <= toUpLeft ? up : upLeft;
  }
}

package gotourl.qr;

import static gotourl.qr.InvalidLogoException.damaged;

import gotourl.qr.PngHeader.ColourType;
import org.jspecify.annotations.Nullable;

/** Converts the samples of a PNG file to ARGB, using its PLTE and tRNS chunks. */
final class PngColours {

  private static final int OPAQUE = 0xFF;

  private final PngHeader header;
  private final int maxSample;

  /** The ARGB colours of a palette image. Empty for the other colour types. */
  private final int[] palette;

  /** The samples of the one transparent colour of a grey or RGB image. Empty if there is none. */
  private final int[] transparentColour;

  PngColours(PngHeader header, @Nullable PngChunk plte, @Nullable PngChunk trns)
      throws InvalidLogoException {
    this.header = header;
    this.maxSample = (1 << header.depth()) - 1;
    ColourType type = header.type();
    this.palette = type == ColourType.PALETTE ? readPalette(plte, trns) : new int[0];
    this.transparentColour =
        trns != null && (type == ColourType.GREY || type == ColourType.RGB)
            ? readSamples(trns, type.samples)
            : new int[0];
  }

  private static int[] readPalette(@Nullable PngChunk plte, @Nullable PngChunk trns)
      throws InvalidLogoException {
    if (plte == null || plte.length() % 3 != 0 || plte.length() > 3 * 256) {
      throw damaged("its palette is missing or has an invalid length");
    }
    int[] colours = new int[plte.length() / 3];
    if (trns != null && trns.length() > colours.length) {
      throw damaged("the tRNS chunk is longer than the palette");
    }
    for (int i = 0; i < colours.length; i++) {
      colours[i] =
          pack(
              trns != null && i < trns.length() ? trns.unsignedByte(i) : OPAQUE,
              plte.unsignedByte(3 * i),
              plte.unsignedByte(3 * i + 1),
              plte.unsignedByte(3 * i + 2));
    }
    return colours;
  }

  private static int[] readSamples(PngChunk trns, int count) throws InvalidLogoException {
    if (trns.length() != count * Character.BYTES) {
      throw damaged("the tRNS chunk has an invalid length");
    }
    int[] samples = new int[count];
    for (int i = 0; i < count; i++) {
      samples[i] = trns.content().getChar(i * Character.BYTES);
    }
    return samples;
  }

  /** Returns the colour of a pixel in an unfiltered row. */
  int argb(byte[] row, int column) throws InvalidLogoException {
    int first = column * header.type().samples;
    return switch (header.type()) {
      case PALETTE -> fromPalette(sample(row, first));
      case GREY -> grey(keyedAlpha(row, first), level(row, first));
      case GREY_ALPHA -> grey(level(row, first + 1), level(row, first));
      case RGB -> rgb(keyedAlpha(row, first), row, first);
      case RGB_ALPHA -> rgb(level(row, first + 3), row, first);
    };
  }

  private int fromPalette(int index) throws InvalidLogoException {
    if (index >= palette.length) {
      throw damaged("a pixel has a color that is not in the palette");
    }
    return palette[index];
  }

  private int keyedAlpha(byte[] row, int first) {
    for (int i = 0; i < transparentColour.length; i++) {
      if (sample(row, first + i) != transparentColour[i]) {
        return OPAQUE;
      }
    }
    return transparentColour.length == 0 ? OPAQUE : 0;
  }

  /** Returns a sample scaled to eight bits. */
  private int level(byte[] row, int index) {
    return (sample(row, index) * 0xFF + maxSample / 2) / maxSample;
  }

  private int sample(byte[] row, int index) {
    int depth = header.depth();
    int bit = index * depth;
    int first = Byte.toUnsignedInt(row[bit / Byte.SIZE]);
    return depth > Byte.SIZE
        ? first << Byte.SIZE | Byte.toUnsignedInt(row[bit / Byte.SIZE + 1])
        : (first >> (Byte.SIZE - depth - bit % Byte.SIZE)) & maxSample;
  }

  private int rgb(int alpha, byte[] row, int first) {
    return pack(alpha, level(row, first), level(row, first + 1), level(row, first + 2));
  }

  private static int grey(int alpha, int level) {
    return pack(alpha, level, level, level);
  }

  private static int pack(int alpha, int red, int green, int blue) {
    return alpha << 24 | red << 16 | green << 8 | blue;
  }
}

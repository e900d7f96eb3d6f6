package gotourl.qr;

import java.util.Base64;

/** An image for the centre of a QR code. Immutable. */
public final class QrLogo {

  /** The maximum size of the file, which is the limit for every request body of the API. */
  public static final int MAX_FILE_BYTES = 64 * 1_024;

  /** The maximum number of pixels. This is about as many as a logo gets in the largest image. */
  static final int MAX_PIXELS = 1_024 * 1_024;

  /** The maximum width and height, which limits the decoder's row buffers. */
  static final int MAX_SIDE = ImageStyle.MAX_SIZE;

  /** The heap that the pixels of the largest logo need. */
  public static final int MAX_DECODED_BYTES = MAX_PIXELS * Integer.BYTES;

  private final byte[] file;
  private final PngHeader header;
  private final int[] pixels;

  private QrLogo(byte[] file, PngHeader header, int[] pixels) {
    this.file = file;
    this.header = header;
    this.pixels = pixels;
  }

  /** Decodes a PNG file. Its dimensions are checked before any memory is allocated for them. */
  public static QrLogo decode(byte[] file) throws InvalidLogoException {
    if (file.length > MAX_FILE_BYTES) {
      throw new InvalidLogoException("The logo is larger than 64 KiB. Scale it down.");
    }
    PngDecoder decoder = new PngDecoder(file);
    PngHeader header = decoder.header();
    if (Math.max(header.width(), header.height()) > MAX_SIDE
        || header.width() * header.height() > MAX_PIXELS) {
      throw new InvalidLogoException(
          "The logo has %d x %d pixels, which is too many. Scale it down to fit into 1024 x 1024."
              .formatted(header.width(), header.height()));
    }
    return new QrLogo(file.clone(), header, decoder.decode());
  }

  int width() {
    return header.width();
  }

  int height() {
    return header.height();
  }

  /** Returns a pixel with eight bits each of alpha, red, green and blue. */
  int argb(int x, int y) {
    return pixels[y * width() + x];
  }

  String toBase64() {
    return Base64.getEncoder().encodeToString(file);
  }
}

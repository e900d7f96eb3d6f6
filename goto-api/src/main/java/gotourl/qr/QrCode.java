package gotourl.qr;

import io.nayuki.qrcodegen.DataTooLongException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A QR code: a square of dark and light modules that encodes a text. */
public final class QrCode {

  private final io.nayuki.qrcodegen.QrCode code;
  private final @Nullable LogoArea logoArea;

  private QrCode(io.nayuki.qrcodegen.QrCode code, @Nullable LogoArea logoArea) {
    this.code = code;
    this.logoArea = logoArea;
  }

  /**
   * Encodes text in the smallest code that fits, using the highest error correction level possible
   * at that size. Returns empty if the text is too long. The limit is 1,273 bytes at the highest
   * level and 2,953 at the lowest.
   */
  public static Optional<QrCode> of(String text, ErrorCorrection atLeast) {
    try {
      return Optional.of(
          new QrCode(io.nayuki.qrcodegen.QrCode.encodeText(text, atLeast.level), null));
    } catch (DataTooLongException tooLong) {
      return Optional.empty();
    }
  }

  /**
   * Encodes text at the highest error correction level, and clears the centre for a logo. Returns
   * empty if the text is too long.
   */
  public static Optional<QrCode> withLogo(String text, QrLogo logo) {
    return of(text, ErrorCorrection.HIGH)
        .map(plain -> new QrCode(plain.code, LogoArea.fit(logo, plain.size())));
  }

  Optional<LogoArea> logoArea() {
    return Optional.ofNullable(logoArea);
  }

  /** The number of modules on a side: 21 to 177. */
  public int size() {
    return code.size;
  }

  /** Returns whether a module is dark. Those outside the code or behind the logo are light. */
  boolean isDark(int x, int y) {
    return code.getModule(x, y) && (logoArea == null || !logoArea.contains(x, y));
  }

  /**
   * The error correction level of a QR code. Depending on the level, a code can still be scanned if
   * about 7, 15, 25 or 30 percent of it is damaged.
   */
  public enum ErrorCorrection {
    LOW("L", io.nayuki.qrcodegen.QrCode.Ecc.LOW),
    MEDIUM("M", io.nayuki.qrcodegen.QrCode.Ecc.MEDIUM),
    QUARTILE("Q", io.nayuki.qrcodegen.QrCode.Ecc.QUARTILE),
    HIGH("H", io.nayuki.qrcodegen.QrCode.Ecc.HIGH);

    private final String letter;
    final io.nayuki.qrcodegen.QrCode.Ecc level;

    ErrorCorrection(String letter, io.nayuki.qrcodegen.QrCode.Ecc level) {
      this.letter = letter;
      this.level = level;
    }

    /** Returns the level with this letter (L, M, Q or H, in either case), or {@code null}. */
    static @Nullable ErrorCorrection named(String letter) {
      for (ErrorCorrection level : values()) {
        if (level.letter.equalsIgnoreCase(letter)) {
          return level;
        }
      }
      return null;
    }
  }
}

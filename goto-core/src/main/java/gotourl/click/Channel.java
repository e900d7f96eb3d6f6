package gotourl.click;

import java.util.Locale;
import java.util.Optional;

/** The kind of source that a click came from. */
public enum Channel {
  SEARCH,
  SOCIAL,
  EMAIL,
  AI,
  QR,
  DIRECT,
  OTHER;

  private final String apiName = name().toLowerCase(Locale.ROOT);

  public String apiName() {
    return apiName;
  }

  /**
   * Returns the channel that a {@code utm_medium} value names, ignoring case and separators. Values
   * such as {@code cpc} and {@code organic} only say whether a click was paid for, and name none.
   */
  static Optional<Channel> ofMedium(String medium) {
    String word =
        medium.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "").replace(" ", "");
    return switch (word) {
      case "search", "organicsearch", "paidsearch", "seo", "sem" -> Optional.of(SEARCH);
      case "social", "socialmedia", "socialnetwork", "sm" -> Optional.of(SOCIAL);
      case "paidsocial", "socialpaid", "organicsocial", "socialorganic" -> Optional.of(SOCIAL);
      case "email", "emails", "mail", "mailing", "emailmarketing", "edm" -> Optional.of(EMAIL);
      case "newsletter", "newsletters", "enewsletter" -> Optional.of(EMAIL);
      case "ai", "aiassistant", "llm" -> Optional.of(AI);
      case "qr", "qrcode" -> Optional.of(QR);
      default -> Optional.empty();
    };
  }
}

package gotourl.transfer.remote;

import gotourl.link.rule.Condition.ConditionText;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.model.QuotedText;
import java.time.Instant;

/**
 * Converts a Shlink redirect rule condition to a Goto condition. Device and browser names are the
 * same, except that Goto has no {@code android_browser}.
 *
 * <p>An unknown condition rejects the whole link, because dropping the condition would make the
 * rule match other visitors too.
 */
final class ShlinkCondition {

  /** Wildcard for an octet of an IPv4 address. */
  private static final String ANY = "*";

  private ShlinkCondition() {}

  static ConditionText onDevice(String word) {
    return new ConditionText("device", null, word);
  }

  static ConditionText read(JsonMembers condition) throws InvalidRowException {
    String type = condition.text("type");
    return switch (type) {
      case "device" -> onDevice(value(condition));
      case "browser" -> of("browser", value(condition));
      case "language" -> of("mainLanguage", value(condition).replace('_', '-'));
      case "query-param" -> query(condition, condition.text("matchValue"));
      case "any-value-query-param" -> new ConditionText("query", name(condition), null);
      case "valueless-query-param" -> query(condition, "");
      case "ip-address" -> of("address", block(value(condition)));
      case "geolocation-country-code" -> of("country", value(condition));
      case "geolocation-city-name" -> of("city", condition.text("matchValue"));
      case "before-date" -> of("date", "../" + time(condition));
      case "after-date" -> of("date", time(condition) + "/..");
      default ->
          throw new InvalidRowException(
              "a redirect rule uses the unsupported condition " + QuotedText.of(type));
    };
  }

  private static ConditionText of(String type, String value) {
    return new ConditionText(type, null, value);
  }

  private static Instant time(JsonMembers condition) throws InvalidRowException {
    return condition
        .time("matchValue")
        .orElseThrow(
            () -> new InvalidRowException("a redirect rule has a date condition without a date"));
  }

  private static ConditionText query(JsonMembers condition, String value)
      throws InvalidRowException {
    return new ConditionText("query", name(condition), value);
  }

  private static String name(JsonMembers condition) throws InvalidRowException {
    if (!condition.has("matchKey")) {
      throw new InvalidRowException(
          "a redirect rule has a query parameter condition without a name");
    }
    return condition.text("matchKey");
  }

  /**
   * Returns the condition's value. Rejects commas, which are literal in Shlink but separate values
   * in Goto.
   */
  private static String value(JsonMembers condition) throws InvalidRowException {
    String value = condition.text("matchValue");
    if (value.indexOf(',') >= 0) {
      throw new InvalidRowException(
          "a redirect rule matches "
              + QuotedText.of(value)
              + ", which Goto would treat as several values");
    }
    return value;
  }

  /** Converts {@code 1.2.*.*} or {@code 1.2.3.4/16} to {@code 1.2.0.0/16}. */
  private static String block(String text) throws InvalidRowException {
    int slash = text.indexOf('/');
    String[] octets = (slash < 0 ? text : text.substring(0, slash)).split("\\.", -1);
    if (octets.length != 4) {
      return text; // Only IPv4 patterns need converting.
    }
    if (slash >= 0) {
      return masked(text, octets, text.substring(slash + 1));
    }
    int fixed = 0;
    while (fixed < 4 && !octets[fixed].equals(ANY)) {
      fixed++;
    }
    for (int i = fixed; i < 4; i++) {
      if (!octets[i].equals(ANY)) {
        throw new InvalidRowException(
            "a redirect rule matches the IP addresses "
                + QuotedText.of(text)
                + ", which are not a CIDR block");
      }
      octets[i] = "0";
    }
    return fixed == 4 ? text : String.join(".", octets) + "/" + 8 * fixed;
  }

  private static String masked(String text, String[] octets, String bits) {
    try {
      int rest = 32 - Integer.parseInt(bits);
      long address = 0;
      for (String octet : octets) {
        address = address << 8 | Integer.parseInt(octet);
      }
      if (rest < 0 || rest > 32 || address >>> 32 != 0) {
        return text;
      }
      long network = address >>> rest << rest;
      return "%d.%d.%d.%d/%s"
          .formatted(
              network >>> 24, network >>> 16 & 0xFF, network >>> 8 & 0xFF, network & 0xFF, bits);
    } catch (NumberFormatException noNumber) {
      return text; // Rule validation reports the invalid value later.
    }
  }
}

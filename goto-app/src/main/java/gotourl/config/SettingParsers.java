package gotourl.config;

import gotourl.access.ApiKey;
import gotourl.accesslog.AccessLogFormat;
import gotourl.http.limit.ClientRateLimiter.Rate;
import gotourl.http.proxy.TrustedProxies;
import gotourl.journal.SyncPolicy;
import gotourl.link.code.CodeAlphabet;
import gotourl.link.domain.DomainOption;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import gotourl.text.Utf16;
import gotourl.visitor.AddressBlock;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Parsers for setting values. The {@code optional} methods return empty for an empty string. */
final class SettingParsers {

  /**
   * The maximum length of the write queue. A queue of this length holds several seconds of writes,
   * and a longer one would not help with a slow disk.
   */
  private static final int MAX_SAVE_QUEUE = 1 << 20;

  /**
   * The maximum length of generated short codes. Longer codes are never needed, because no disk can
   * hold 62^10 links.
   */
  private static final int MAX_KEY_LENGTH = 10;

  /** A hundred years, in days. */
  private static final int MAX_DAYS = DomainOption.MAX_DAYS;

  /**
   * The maximum number of earlier versions per link. It is limited because each version may have to
   * be read from a different segment file.
   */
  private static final int MAX_HISTORY_VERSIONS = 1_000;

  /** The maximum number of event loops, which exceeds the core count of current hardware. */
  private static final int MAX_LOOPS = 256;

  /** Ten years, in seconds. */
  private static final int MAX_HSTS_SECONDS = 315_360_000;

  /** The maximum length of the site name, which must fit on one line of the page header. */
  private static final int MAX_NAME_LENGTH = 60;

  /** The maximum rate limit. A higher one would have no practical effect. */
  private static final int MAX_RATE = 1_000_000;

  enum AddSetting {
    AUTO,
    OPEN,
    SECRET,
    OFF
  }

  private SettingParsers() {}

  static int redirect(String text) throws InvalidSettingException {
    if (!text.matches("30[12378]")) {
      throw new InvalidSettingException("must be 301, 302, 303, 307 or 308");
    }
    return Integer.parseInt(text);
  }

  static AddSetting add(String text) throws InvalidSettingException {
    return oneOf(text, List.of(AddSetting.values()));
  }

  /** Parses {@code -member-access}, and returns whether members see only their own links. */
  static boolean isOwnOnly(String text) throws InvalidSettingException {
    return switch (text) {
      case "all" -> false;
      case "own" -> true;
      default -> throw new InvalidSettingException("must be \"all\" or \"own\"");
    };
  }

  static SyncPolicy sync(String text) throws InvalidSettingException {
    return switch (text) {
      case "always" -> SyncPolicy.ALWAYS;
      case "1s" -> SyncPolicy.EACH_SECOND;
      case "never" -> SyncPolicy.NEVER;
      default -> throw new InvalidSettingException("must be \"always\", \"1s\" or \"never\"");
    };
  }

  static boolean onOrOff(String text) throws InvalidSettingException {
    return switch (text) {
      case "on", "true" -> true;
      case "off", "false" -> false;
      default -> throw new InvalidSettingException("must be on or off");
    };
  }

  static int days(String text) throws InvalidSettingException {
    return parse(text, 0, MAX_DAYS);
  }

  static int historyVersions(String text) throws InvalidSettingException {
    return parse(text, 0, MAX_HISTORY_VERSIONS);
  }

  static int hsts(String text) throws InvalidSettingException {
    return parse(text, 0, MAX_HSTS_SECONDS);
  }

  static int saveQueue(String text) throws InvalidSettingException {
    return parse(text, 1, MAX_SAVE_QUEUE);
  }

  static int keyLength(String text) throws InvalidSettingException {
    return parse(text, 1, MAX_KEY_LENGTH);
  }

  static CodeAlphabet codeAlphabet(String text) throws InvalidSettingException {
    return oneOf(text, List.of(CodeAlphabet.values()));
  }

  static int loops(String text) throws InvalidSettingException {
    if (text.equals("cores")) {
      return Math.min(MAX_LOOPS, Runtime.getRuntime().availableProcessors());
    }
    return parse(text, 1, MAX_LOOPS, "must be \"cores\" or a number from 1 to 256");
  }

  static AccessLogFormat lineFormat(String text) throws InvalidSettingException {
    return oneOf(text, List.of(AccessLogFormat.COMBINED, AccessLogFormat.JSON));
  }

  static MonitoringSettings.LogFormat logFormat(String text) throws InvalidSettingException {
    return oneOf(text, List.of(MonitoringSettings.LogFormat.values()));
  }

  static Level logLevel(String text) throws InvalidSettingException {
    return oneOf(text, List.of(Level.ERROR, Level.WARNING, Level.INFO, Level.DEBUG));
  }

  /** Parses the lowercase name of one of the choices. */
  private static <E extends Enum<E>> E oneOf(String text, List<E> choices)
      throws InvalidSettingException {
    List<String> names =
        choices.stream().map(each -> each.name().toLowerCase(Locale.ROOT)).toList();
    if (!names.contains(text)) {
      String others = String.join(", ", names.subList(0, names.size() - 1));
      throw new InvalidSettingException("must be " + others + " or " + names.getLast());
    }
    return choices.get(names.indexOf(text));
  }

  static Optional<ApiKey> optionalSecret(String text) throws InvalidSettingException {
    return secret(text, "is not a valid admin secret; generate one with \"goto secrets new\"");
  }

  /** Parses the API key that a command sends to a server. Returns empty if it is not set. */
  static Optional<ApiKey> apiKey(String text) throws InvalidSettingException {
    return secret(
        text, "is not a valid API key (expected goto_ followed by 38 letters and digits)");
  }

  private static Optional<ApiKey> secret(String text, String errorMessage)
      throws InvalidSettingException {
    Optional<ApiKey> secret = ApiKey.parse(text);
    if (secret.isEmpty() && !text.isEmpty()) {
      throw new InvalidSettingException(
          text.matches("goto_[0-9A-Za-z]{38}")
              ? "has an invalid checksum; check it for typos"
              : errorMessage);
    }
    return secret;
  }

  static Optional<BaseUrl> optionalServer(String text) throws InvalidSettingException {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(BaseUrl.parse(text));
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException(
          "is not a valid server URL (for example, https://go.example or localhost:3000)");
    }
  }

  static Optional<InetSocketAddress> optionalAddress(String text) throws InvalidSettingException {
    return text.isEmpty() ? Optional.empty() : Optional.of(ListenAddress.internet(text));
  }

  static Path path(String text) throws InvalidSettingException {
    if (text.isEmpty()) {
      throw new InvalidSettingException("is not a valid path");
    }
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new InvalidSettingException("is not a valid path: " + e.getReason());
    }
  }

  static Optional<Path> optionalPath(String text) throws InvalidSettingException {
    return text.isEmpty() ? Optional.empty() : Optional.of(path(text));
  }

  static String siteName(String text) throws InvalidSettingException {
    if (text.isBlank() || !Utf16.fits(text, MAX_NAME_LENGTH)) {
      throw new InvalidSettingException("must be 1 to " + MAX_NAME_LENGTH + " characters long");
    }
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw new InvalidSettingException("must not contain control characters");
    }
    return text.strip();
  }

  static AddressBlock range(String text) throws InvalidSettingException {
    try {
      return AddressBlock.parse(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException("is not valid: " + e.getMessage());
    }
  }

  static TrustedProxies proxies(String text) throws InvalidSettingException {
    try {
      return TrustedProxies.parse(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException("is not a valid list of proxies: " + e.getMessage());
    }
  }

  /** Validates an HTTP header name. An empty string means that no header is configured. */
  static String optionalHeader(String text) throws InvalidSettingException {
    if (!text.matches("[A-Za-z0-9_-]*")) {
      throw new InvalidSettingException("is not a valid header name (for example, Remote-User)");
    }
    return text;
  }

  /** Parses a rate limit such as {@code 60/m}. Returns empty for {@code off}. */
  static Optional<Rate> rate(String text) throws InvalidSettingException {
    if (text.equals("off")) {
      return Optional.empty();
    }
    String errorMessage =
        "must be \"off\" or a rate such as 60/m (1 to " + MAX_RATE + " per s, m or h)";
    int slash = text.indexOf('/');
    int count = parse(text.substring(0, Math.max(0, slash)), 1, MAX_RATE, errorMessage);
    return switch (text.substring(slash + 1)) {
      case "s" -> Optional.of(new Rate(count, Duration.ofSeconds(1)));
      case "m" -> Optional.of(new Rate(count, Duration.ofMinutes(1)));
      case "h" -> Optional.of(new Rate(count, Duration.ofHours(1)));
      default -> throw new InvalidSettingException(errorMessage);
    };
  }

  static String scheme(String text) throws InvalidSettingException {
    try {
      return UrlPolicy.Options.scheme(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException("cannot be allowed: " + e.getMessage());
    }
  }

  /**
   * Validates a target URL against the policy and returns the normalized URL. Returns empty if the
   * text is empty.
   */
  static Optional<String> target(String text, UrlPolicy.Options policy)
      throws InvalidSettingException {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    UrlTemplate template = UrlTemplate.hasPlaceholder(text) ? template(text) : null;
    return switch (new UrlPolicy(policy).check(template == null ? text : template.directory())) {
      case UrlPolicy.Accepted(String target) ->
          Optional.of(template == null ? target : template.text());
      case UrlPolicy.Refused(String reason, _) ->
          throw new InvalidSettingException("is not allowed as a destination. " + reason);
    };
  }

  private static UrlTemplate template(String text) throws InvalidSettingException {
    return switch (UrlTemplate.parse(text)) {
      case UrlTemplate.Valid(UrlTemplate template) -> template;
      case UrlTemplate.Invalid(String reason) -> throw new InvalidSettingException(reason);
    };
  }

  static BaseUrl host(String text) throws InvalidSettingException {
    try {
      return BaseUrl.parse(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException("is not a valid host: " + e.getMessage());
    }
  }

  /**
   * The maximum number of digits in a numeric setting. Nine digits are enough for every setting and
   * cannot overflow an int.
   */
  private static final int MAX_DIGITS = 9;

  static int parse(String text, int min, int max, String errorMessage)
      throws InvalidSettingException {
    if (text.isEmpty() || text.length() > MAX_DIGITS || !isDigits(text)) {
      throw new InvalidSettingException(errorMessage);
    }
    int number = Integer.parseInt(text);
    if (number < min || number > max) {
      throw new InvalidSettingException(errorMessage);
    }
    return number;
  }

  static int parse(String text, int min, int max) throws InvalidSettingException {
    return parse(text, min, max, "is not a number from " + min + " to " + max);
  }

  private static boolean isDigits(String text) {
    return text.chars().allMatch(c -> c >= '0' && c <= '9');
  }
}

package gotourl.click;

import gotourl.click.SourceTable.Source;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Derives a click's source and channel from its stored properties. This happens at query time, so a
 * better {@link SourceTable} also improves old clicks.
 */
public final class Attribution {

  /**
   * One way to derive a value. The first step of a list that has a result decides.
   *
   * @param from a stored dimension
   * @param result maps that dimension's value to the result, or to an empty string for no result
   */
  public record Step(Dimension from, UnaryOperator<String> result) {}

  /** Increment this when the steps, {@link Channel#ofMedium} or {@link ChannelGroup} change. */
  private static final int STEPS_VERSION = 5;

  private static final String WWW = "www.";

  static final List<Step> SOURCE =
      List.of(
          new Step(Dimension.UTM_SOURCE, Attribution::normalizeSource),
          new Step(Dimension.REFERRER, Attribution::normalizeSource),
          ifQr("QR code"),
          new Step(Dimension.BROWSER, value -> app(value).map(Source::name).orElse("")));

  static final List<Step> CHANNEL =
      List.of(
          ifQr(Channel.QR.apiName()),
          new Step(
              Dimension.UTM_MEDIUM,
              value -> Channel.ofMedium(value).map(Channel::apiName).orElse("")),
          new Step(Dimension.UTM_SOURCE, Attribution::channel),
          new Step(Dimension.REFERRER, Attribution::channel),
          // "organic" usually means search, but it is also used for unpaid social media posts.
          new Step(
              Dimension.UTM_MEDIUM,
              value -> value.equalsIgnoreCase("organic") ? Channel.SEARCH.apiName() : ""),
          ifKnown(Dimension.UTM_SOURCE, Channel.OTHER),
          ifKnown(Dimension.REFERRER, Channel.OTHER),
          new Step(Dimension.BROWSER, value -> app(value).isPresent() ? channel(value) : ""),
          ifKnown(Dimension.UTM_MEDIUM, Channel.OTHER),
          // Without a browser, no details were recorded, so a missing referrer means nothing.
          ifKnown(Dimension.BROWSER, Channel.DIRECT));

  private Attribution() {}

  /** Returns a number that changes with the derivation, so that caches can be rebuilt. */
  public static int version() {
    return 31 * SourceTable.BUILT_IN.checksum() + STEPS_VERSION;
  }

  /** Returns the first result that these steps have for a click, or an empty string. */
  public static String derive(List<Step> steps, Click click) {
    for (Step step : steps) {
      String result = step.result.apply(step.from.of(click));
      if (!result.isEmpty()) {
        return result;
      }
    }
    return "";
  }

  /**
   * Returns the source that a {@code utm_source}, a referrer host or a filter value stands for.
   * That is the name of a well-known source, or else the value in lowercase.
   */
  public static String normalizeSource(String value) {
    String key = key(value);
    return SourceTable.BUILT_IN.find(key).map(Source::name).orElse(key);
  }

  /**
   * Returns the social network or messenger whose built-in browser this is. The apps of search
   * engines do not count, because people use them as ordinary browsers.
   */
  private static Optional<Source> app(String browser) {
    return SourceTable.BUILT_IN.find(browser).filter(known -> known.channel() == Channel.SOCIAL);
  }

  private static String channel(String value) {
    return SourceTable.BUILT_IN.find(key(value)).map(known -> known.channel().apiName()).orElse("");
  }

  /**
   * Spells a value like a stored referrer host, so that both ways to name a site are one source.
   */
  private static String key(String value) {
    String key = value.strip().toLowerCase(Locale.ROOT);
    while (key.startsWith(WWW) && key.indexOf('.', WWW.length()) > 0) {
      key = key.substring(WWW.length()).strip();
    }
    return key;
  }

  private static Step ifQr(String result) {
    return new Step(Dimension.QR, value -> Boolean.parseBoolean(value) ? result : "");
  }

  private static Step ifKnown(Dimension dimension, Channel result) {
    return new Step(dimension, value -> value.isEmpty() ? "" : result.apiName());
  }
}

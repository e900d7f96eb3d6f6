package gotourl.click;

import gotourl.click.Attribution.Step;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Separates the clicks that are marked as ads from the other clicks from search and social media,
 * which may be paid too. This is a dimension of its own, because released programs expect ads
 * within those two {@link Channel}s.
 */
public final class ChannelGroup {

  /** The API names of all groups. */
  public static final List<String> ALL =
      Stream.of(Channel.values())
          .map(Channel::apiName)
          .flatMap(channel -> Stream.of(channel, of(channel, true)))
          .distinct()
          .toList();

  /** The stored dimensions that can mark a click as an ad. One of them is enough. */
  public static final List<Dimension> AD_SIGNS =
      List.of(Dimension.UTM_MEDIUM, Dimension.UTM_SOURCE, Dimension.REFERRER);

  /** Derives the first value that marks a click as an ad. */
  public static final List<Step> AD_STEPS =
      AD_SIGNS.stream()
          .map(sign -> new Step(sign, value -> isPaid(sign, value) ? value : ""))
          .toList();

  private static final String NETWORKS =
      "google|bing|fb|facebook|meta|ig|instagram|linkedin|tiktok|twitter|youtube";

  private static final String AD_WORDS =
      "paid[-_ ]?(social|search|media|ads?|%1$s)|(social|search)paid|gads|(%1$s)[-_ ]?(ads?|paid)"
              .formatted(NETWORKS)
          + "|cpc|ppc|ads|adwords|retargeting|remarketing|sponsored";

  /** Names such as paid_subscribers and ad-astra only begin like an ad. */
  private static final Pattern PAID_SOURCE = words(AD_WORDS + "|(paid|ad)$");

  /**
   * Adds words that could be part of a name in a source. A profile's banner or a store's display is
   * not an ad.
   */
  private static final Pattern PAID_MEDIUM =
      words(
          AD_WORDS
              + "|paid[a-z]*|ad|cp[ailmv]|sem|sea|^display|programmatic|^banners?$|interstitial|expandable");

  private static final Pattern AD_HOST =
      Pattern.compile(
          "(^|\\.)(google(adservices|syndication)\\.com|doubleclick\\.net|syndicatedsearch\\.goog)$");

  private ChannelGroup() {}

  /** Matches whole words, so that neither "unpaid" nor "downloads" names an ad. */
  private static Pattern words(String alternatives) {
    return Pattern.compile("(?<![a-z]|no[nt][-_ ])(" + alternatives + ")(?![a-z])");
  }

  /**
   * Returns the group of a click.
   *
   * @param channelSteps the derivation of {@link Dimension#CHANNEL}, or equivalent steps
   * @param adSteps {@link #AD_STEPS}, or equivalent steps
   */
  public static String of(Click click, List<Step> channelSteps, List<Step> adSteps) {
    String channel = Attribution.derive(channelSteps, click);
    return of(channel, hasAds(channel) && !Attribution.derive(adSteps, click).isEmpty());
  }

  /** Returns whether a value of one of the {@link #AD_SIGNS} names an ad, as {@code cpc} does. */
  public static boolean isPaid(Dimension sign, String value) {
    // Words in a host name prove nothing: ad.nl is a newspaper.
    boolean isHost = sign == Dimension.REFERRER || value.contains(".");
    Pattern paid = sign == Dimension.UTM_MEDIUM ? PAID_MEDIUM : isHost ? AD_HOST : PAID_SOURCE;
    return !value.isEmpty() && paid.matcher(value.toLowerCase(Locale.ROOT)).find();
  }

  /** Returns the group of a click in the channel with this API name. */
  public static String of(String channel, boolean isPaid) {
    return isPaid && hasAds(channel) ? "paid-" + channel : channel;
  }

  private static boolean hasAds(String channel) {
    return channel.equals(Channel.SEARCH.apiName()) || channel.equals(Channel.SOCIAL.apiName());
  }
}

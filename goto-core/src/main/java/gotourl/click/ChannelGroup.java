package gotourl.click;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Divides the channels for search and social media into paid and unpaid clicks. This is a dimension
 * of its own, because released programs expect ads within those two {@link Channel}s.
 */
public final class ChannelGroup {

  /** The API names of all groups. */
  public static final List<String> ALL =
      Stream.of(Channel.values())
          .map(Channel::apiName)
          .flatMap(channel -> Stream.of(channel, of(channel, true)))
          .distinct()
          .toList();

  /** Matches whole words, so that neither "unpaid" nor "downloads" names an ad. */
  private static final Pattern PAID =
      Pattern.compile(
          "(?<![a-z]|no[nt][-_ ])(paid[a-z]*|(social|search)paid|cp[acilmv]|ppc|sem|sea|ads?"
              + "|retargeting|remarketing|sponsored)(?![a-z])");

  private ChannelGroup() {}

  /** Returns whether a {@code utm_medium} value names an ad, as {@code cpc} does. */
  public static boolean isPaid(String medium) {
    return PAID.matcher(medium.toLowerCase(Locale.ROOT)).find();
  }

  /** Returns the group of a click in the channel with this API name. */
  public static String of(String channel, boolean isPaid) {
    boolean hasAds =
        channel.equals(Channel.SEARCH.apiName()) || channel.equals(Channel.SOCIAL.apiName());
    return isPaid && hasAds ? "paid-" + channel : channel;
  }
}

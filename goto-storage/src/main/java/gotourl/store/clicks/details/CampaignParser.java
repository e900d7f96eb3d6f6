package gotourl.store.clicks.details;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.click.Click.Campaign;
import gotourl.click.RecordedClick.Field;
import gotourl.link.ranking.UrlText;
import java.util.Arrays;

/**
 * Finds the UTM parameters in a query string. It caches single values rather than whole queries,
 * which often contain a unique ID such as {@code fbclid}. Not thread-safe.
 */
final class CampaignParser {

  /** The log2 of the cache size. A server has a few dozen campaigns at a time. */
  private static final int VALUES_BITS = 9;

  private static final byte[] SOURCE = "utm_source=".getBytes(US_ASCII);
  private static final byte[] MEDIUM = "utm_medium=".getBytes(US_ASCII);
  private static final byte[] NAME = "utm_campaign=".getBytes(US_ASCII);

  private final BytesCache<String> values = new BytesCache<>(VALUES_BITS, UrlText::campaignValue);

  /** Returns the campaign in an undecoded query string, or {@link Campaign#NONE}. */
  Campaign of(Field query) {
    return query.isEmpty()
        ? Campaign.NONE
        : new Campaign(value(query, SOURCE), value(query, MEDIUM), value(query, NAME));
  }

  /** Returns the value of the first parameter with this prefix, or an empty string. */
  private String value(Field query, byte[] prefix) {
    byte[] bytes = query.bytes();
    for (int start = query.start(); start < query.end(); ) {
      int end = start;
      while (end < query.end() && bytes[end] != '&') {
        end++;
      }
      int value = start + prefix.length;
      if (value <= end && Arrays.equals(bytes, start, value, prefix, 0, prefix.length)) {
        return values.get(bytes, value, end);
      }
      start = end + 1;
    }
    return "";
  }
}

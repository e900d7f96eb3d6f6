package gotourl.api.click;

import gotourl.click.Attribution;
import gotourl.click.Channel;
import gotourl.click.ChannelGroup;
import gotourl.click.Click;
import gotourl.click.Dimension;
import gotourl.json.InvalidValueException;
import gotourl.visitor.Referrer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Parses the parameter that filters clicks by a dimension, such as {@code country=DE,AT}. */
final class FilterValues {

  static final List<String> CHANNELS =
      Arrays.stream(Channel.values()).map(Channel::apiName).toList();

  /**
   * The maximum number of comma-separated values in one filter parameter. A much longer list would
   * not fit in a URL.
   */
  private static final int MAX_VALUES = 100;

  private FilterValues() {}

  static Set<String> parse(Dimension dimension, String text) throws InvalidValueException {
    if (dimension.mayContainCommas()) {
      return Set.of(dimension == Dimension.SOURCE ? Attribution.normalizeSource(text) : text);
    }
    String spelled =
        dimension == Dimension.COUNTRY
            ? text.toUpperCase(Locale.ROOT)
            : text.toLowerCase(Locale.ROOT);
    Set<String> values = Set.copyOf(Arrays.asList(spelled.split(",", -1)));
    if (values.size() > MAX_VALUES) {
      throw InvalidValueException.shape("must not have more than " + MAX_VALUES + " values");
    }
    validate(dimension, values);
    return dimension == Dimension.REFERRER ? withStoredHosts(values) : values;
  }

  private static void validate(Dimension dimension, Set<String> values)
      throws InvalidValueException {
    switch (dimension) {
      case COUNTRY ->
          require(
              values,
              "([A-Z]{2})?",
              "must be a comma-separated list of two-letter country codes, such as DE");
      case TARGET ->
          require(
              values,
              "0|[1-9][0-9]{0,4}",
              "must be 0 for the link's own destination, or the number of a rule");
      case RULE ->
          require(
              values,
              "(" + Click.OWN_TARGET + "|[0-9a-f]{8})?",
              "must be \""
                  + Click.OWN_TARGET
                  + "\" for the link's own destination, or the ID of a rule");
      case CHANNEL -> requireChannels(values, CHANNELS);
      case CHANNEL_GROUP -> requireChannels(values, ChannelGroup.ALL);
      case QR -> require(values, "true|false", "must be true or false");
      default -> {}
    }
  }

  private static void requireChannels(Set<String> values, List<String> channels)
      throws InvalidValueException {
    require(
        values,
        "(" + String.join("|", channels) + ")?",
        "must be a comma-separated list of these channels: " + String.join(", ", channels));
  }

  private static void require(Set<String> values, String pattern, String message)
      throws InvalidValueException {
    if (!values.stream().allMatch(value -> value.matches(pattern))) {
      throw InvalidValueException.shape(message);
    }
  }

  /**
   * Adds each host in the form in which it is recorded, such as {@code t.co} for {@code www.t.co}.
   * The original stays, because older imports stored hosts as they were written.
   */
  private static Set<String> withStoredHosts(Set<String> hosts) {
    Set<String> all = new HashSet<>(hosts);
    for (String host : hosts) {
      String stored = Referrer.normalizeHost(host);
      if (!stored.isEmpty()) {
        all.add(stored);
      }
    }
    return all;
  }
}

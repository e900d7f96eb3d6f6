package gotourl.compat.yourls;

import gotourl.json.JsonTree;
import gotourl.link.Link;
import gotourl.link.ShortUrls;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A link as YOURLS shows it.
 *
 * @param title the title, or the target if there is none, because clients require a title
 * @param clicks the recorded clicks, including bot clicks, plus the imported visits
 */
record YourlsLink(
    String keyword, String shortUrl, String target, String title, Instant created, long clicks) {
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);

  YourlsLink {
    title = title.isEmpty() ? target : title;
  }

  static YourlsLink of(Link link, long clicks, ShortUrls urls) {
    return new YourlsLink(
        link.key().code(),
        urls.shortUrl(link.key()),
        link.target(),
        link.metadata().title(),
        link.created(),
        clicks);
  }

  /** Converts a link of the native API. */
  static YourlsLink of(Map<String, @Nullable Object> json) {
    long recorded =
        json.get("clicks") instanceof Map<?, ?> clicks ? JsonTree.count(clicks, "total") : 0;
    return new YourlsLink(
        JsonTree.text(json, "shortCode"),
        JsonTree.text(json, "shortUrl"),
        JsonTree.text(json, "longUrl"),
        JsonTree.text(json, "title"),
        Instant.parse(JsonTree.text(json, "createdAt")),
        addClicks(recorded, JsonTree.count(json, "importedVisits")));
  }

  /** Adds two counts without overflowing, since an import can claim any number of visits. */
  static long addClicks(long first, long second) {
    return first + Math.min(second, Long.MAX_VALUE - first);
  }

  /** Returns the link for {@code shorturl}. Goto does not store its creator's IP address. */
  YourlsFields asCreated() {
    return new YourlsFields()
        .add("keyword", keyword)
        .add("url", target)
        .add("title", title)
        .add("date", DATE.format(created))
        .add("ip", "");
  }

  /** Returns the link for {@code stats} and {@code url-stats}. */
  YourlsFields asStatistics() {
    return new YourlsFields()
        .add("shorturl", shortUrl)
        .add("url", target)
        .add("title", title)
        .add("timestamp", DATE.format(created))
        .add("ip", "")
        .add("clicks", clicks);
  }
}

package gotourl.api.click;

import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.INTEGER;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;

import gotourl.api.click.LinkLabels.Label;
import gotourl.api.message.ApiTypes;
import gotourl.click.Click;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.ClickStore.ListedClick;
import gotourl.click.Dimension;
import gotourl.click.Orphan;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Writes a page of clicks as JSON, and encodes the cursor of the next page:
 *
 * <pre>
 * text = base64url of  second i64 big endian | link i64 | index i32 | CRC32C u32
 * </pre>
 */
final class ClickPage {

  private static final int CHECK_AT = 2 * Long.BYTES + Integer.BYTES;
  private static final int BYTES = CHECK_AT + Integer.BYTES;
  private static final int TEXT_CHARS = BYTES / 3 * 4;

  /** A string that is null if it is unknown. */
  private static final JsonType<String> KNOWN = TEXT.nullFor("");

  /** Click files use the same names. */
  private static final JsonObject<Click> DETAILS =
      new JsonObject<Click>()
          .field("target", INTEGER.orNull(), Click::target)
          .doc("0 for the link's own target, or n for the target of its nth rule.")
          .field("bot", FLAG.orNull(), Click::isBot)
          .field("referrer", KNOWN, Click::referrer)
          .doc("The host of the referring page.")
          .field("referrerPage", KNOWN, Click::referrerPage)
          .doc("The host and path of the referring page.")
          .field("country", KNOWN, Click::country)
          .field("language", KNOWN, Click::language)
          .field("browser", KNOWN, Click::browser)
          .field("system", KNOWN, Click::system)
          .field("device", KNOWN, Click::device)
          .field("visitor", INTEGER.nullFor(0L), click -> Integer.toUnsignedLong(click.visitor()))
          .doc("An anonymous number that identifies a visitor for one UTC day.")
          .field("rule", KNOWN, Click::rule)
          .doc("The ID of the rule that chose the target, or `default` if no rule matched.")
          .field("utmSource", KNOWN, click -> click.campaign().source())
          .field("utmMedium", KNOWN, click -> click.campaign().medium())
          .field("utmCampaign", KNOWN, click -> click.campaign().name())
          .field("qr", FLAG.orNull(), Click::isQr)
          .doc("Whether a tracked QR code was scanned.")
          .field("region", KNOWN, Click::region)
          .field("city", KNOWN, Click::city)
          .field("path", KNOWN, Click::path)
          .doc("The requested path, for an unmatched visit of the kind `unknown`.")
          .field("source", KNOWN, click -> Dimension.SOURCE.of(click))
          .doc(
              "Where the click came from, such as Facebook. CSV is the only file format that has it.")
          .field("channel", KNOWN, click -> Dimension.CHANNEL.of(click))
          .doc("The kind of source, such as `social`. Files do not include it.")
          .field("channelGroup", KNOWN, click -> Dimension.CHANNEL_GROUP.of(click))
          .doc(
              "The channel, or `paid-search` or `paid-social` for an ad. CSV is the only file format that has it.");

  private record Row(Click click, Label label) {
    boolean isOrphan() {
      return Orphan.isOrphan(click.link());
    }
  }

  private static final JsonObject<Row> CLICK =
      new JsonObject<Row>()
          .field("time", TIME.orNull(), row -> row.click.time())
          .doc("Accurate to the second, or to 15 minutes for old clicks.")
          .field("shortCode", KNOWN, row -> row.isOrphan() ? "" : row.label.value())
          .doc("The short code that was visited. Null if the link has been deleted.")
          .field("domain", KNOWN, row -> row.label.domain())
          .doc("The domain of the link. Null for the default domain.")
          .field("externalId", KNOWN, row -> row.label.externalId())
          .doc("The external ID that the link has now.")
          .field("orphan", KNOWN, row -> row.isOrphan() ? row.label.value() : "")
          .doc(
              "Why the visit matched no active link: `base` (the base URL), `unknown` (no such short code) or `inactive`. Null for a normal click.")
          .include(DETAILS, Row::click);

  private static final JsonObject<ApiTypes.Page<Row>> ROWS =
      ApiTypes.page("clicks", CLICK).named("ClickPage");

  static final JsonType<?> PAGE = ROWS;

  private ClickPage() {}

  /**
   * Returns a page as JSON.
   *
   * @param clicks up to {@code limit + 1} clicks; an extra one means that there is a next page
   */
  static byte[] json(List<ListedClick> clicks, int limit, LinkLabels labels) {
    labels.load(clicks.stream().limit(limit).map(each -> each.click().link()).toList());
    Map<Long, Label> known = new HashMap<>();
    List<Row> rows =
        clicks.stream()
            .limit(limit)
            .map(ListedClick::click)
            .map(click -> new Row(click, known.computeIfAbsent(click.link(), labels::of)))
            .toList();
    String next = clicks.size() > limit ? text(clicks.get(limit - 1).cursor()) : null;
    return ROWS.toBytes(new ApiTypes.Page<>(rows, next));
  }

  private static String text(ClickCursor cursor) {
    ByteBuffer bytes =
        ByteBuffer.allocate(BYTES)
            .putLong(cursor.second())
            .putLong(cursor.link())
            .putInt(cursor.index());
    bytes.putInt(check(bytes.array()));
    return Base64.getUrlEncoder().encodeToString(bytes.array());
  }

  static Optional<ClickCursor> cursor(String text) {
    if (text.length() != TEXT_CHARS) {
      return Optional.empty();
    }
    ByteBuffer bytes;
    try {
      bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
    } catch (IllegalArgumentException garbled) {
      return Optional.empty();
    }
    ClickCursor cursor = new ClickCursor(bytes.getLong(), bytes.getLong(), bytes.getInt());
    return bytes.getInt() == check(bytes.array()) ? Optional.of(cursor) : Optional.empty();
  }

  private static int check(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, CHECK_AT);
    return (int) crc.getValue();
  }
}

package gotourl.transfer.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkWithCodes;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The cell {@code exportedAs} of Goto's CSV export, which has checksums of what its row showed.
 * They are the base from which an import tells who has changed a value. The format is described in
 * docs/internals/records.md.
 *
 * @param identity the checksum of the link's domain and creation time
 * @param state the checksum of the cell {@code state}
 * @param checksums the checksum of each of the {@link #FIELDS} that does not have its default
 */
public record ExportedValues(int identity, int state, Map<LinkField, Integer> checksums) {

  public static final String COLUMN = "exportedAs";

  /** Stands for the base of a new row, whose link would have only defaults. */
  public static final ExportedValues NONE = new ExportedValues(0, 0, Map.of());

  /** The fields that a sheet can change. Their positions are in users' files. */
  private static final List<LinkField> FIELDS =
      Stream.concat(
              Stream.of(LinkField.ALIASES, LinkField.IMPORTED_VISITS),
              FieldChecksums.FIELDS.stream())
          .toList();

  /** A later {@code validUntil} can take a link out of the trash. */
  private static final List<LinkField> DECIDE_URLS =
      List.of(
          LinkField.PRIVATE,
          LinkField.EXTRA_PATH,
          LinkField.TEMPLATE,
          LinkField.STATE,
          LinkField.VALID_UNTIL);

  /** Names the format, and keeps a spreadsheet from taking the cell for a number or a formula. */
  private static final String PREFIX = "g";

  private static final int HEAD_BYTES = 3 * Integer.BYTES;
  private static final int FIELD_BYTES = 1 + Integer.BYTES;

  /**
   * Returns a link as its row shows it, which is without the codes that do not redirect. The file
   * has no row for a private domain, so its links must be private on their own.
   */
  public static Link shown(LinkWithCodes whole, boolean isInPrivateDomain) {
    Link link = whole.link();
    LinkContent content = link.content();
    if (isInPrivateDomain) {
      content = content.withSettings(link.settings().withPrivate(true));
    }
    if (link.hasOtherCodes()) {
      List<String> codes =
          whole.otherCodes().stream()
              .filter(Link::isActiveAlias)
              .map(code -> link.key().referenceTo(code.key()))
              .toList();
      content =
          content.withMetadata(link.metadata().withOtherCodes(codes, link.metadata().aliases()));
    }
    return link.withContent(content);
  }

  /** Returns the values of a row that shows this link, whose state has this label. */
  public static ExportedValues of(Link shown, String domain, String state) {
    Map<LinkField, Integer> checksums = new EnumMap<>(LinkField.class);
    for (LinkField field : LinkPatch.between(LinkContent.to(""), shown.content()).fields()) {
      checksums.put(field, checksum(field, shown.content()));
    }
    return new ExportedValues(
        identity(domain, shown.created()), FieldChecksums.checksum(state), checksums);
  }

  private static int identity(String domain, Instant created) {
    return FieldChecksums.checksum(domain + " " + created.toEpochMilli());
  }

  /** Returns the checksum of a value as it is shown, which includes a fetched title. */
  public static int checksum(LinkField field, LinkContent content) {
    return switch (field) {
      case ALIASES -> checksum(content.metadata().aliases());
      case TITLE -> FieldChecksums.checksum(content.metadata().title());
      default -> FieldChecksums.checksum(FieldChecksums.text(field, content));
    };
  }

  /** Returns the checksum of aliases, whose order means nothing. */
  public static int checksum(List<String> aliases) {
    return FieldChecksums.checksum(String.join(" ", aliases.stream().sorted().toList()));
  }

  public int get(LinkField field) {
    return checksums.getOrDefault(field, FieldChecksums.DEFAULT);
  }

  /** Returns whether these values were exported from the link, whose row names this domain. */
  public boolean areOf(Link link, String domain) {
    return link.isCurrentCode() && identity == identity(domain, link.created());
  }

  /** Returns whether a row with this content has edited anything that decides the link's URLs. */
  public boolean mayGainUrls(LinkContent row) {
    return !row.settings().isCurrentCode()
        || DECIDE_URLS.stream().anyMatch(field -> checksum(field, row) != get(field));
  }

  /** Returns the cell for the row with this short URL. */
  public String toCell(String shortUrl) {
    ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + FIELD_BYTES * checksums.size());
    out.putInt(0).putInt(identity).putInt(state);
    checksums.forEach((field, checksum) -> out.put((byte) FIELDS.indexOf(field)).putInt(checksum));
    out.putInt(0, seal(out.array(), shortUrl));
    return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(out.array());
  }

  /** Reads a cell. The result is empty if it is damaged, or belongs to another short URL. */
  public static Optional<ExportedValues> parse(String cell, String shortUrl) {
    if (!cell.startsWith(PREFIX)) {
      return Optional.empty();
    }
    byte[] bytes;
    try {
      bytes = Base64.getUrlDecoder().decode(cell.substring(PREFIX.length()));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(bytes);
    if (bytes.length < HEAD_BYTES || in.getInt() != seal(bytes, shortUrl)) {
      return Optional.empty();
    }
    int identity = in.getInt();
    int state = in.getInt();
    Map<LinkField, Integer> checksums = new EnumMap<>(LinkField.class);
    while (in.remaining() >= FIELD_BYTES) {
      int position = Byte.toUnsignedInt(in.get());
      if (position >= FIELDS.size()) {
        return Optional.empty();
      }
      checksums.put(FIELDS.get(position), in.getInt());
    }
    return Optional.of(new ExportedValues(identity, state, checksums));
  }

  /** Returns the first checksum of a cell, which covers the short URL and the other bytes. */
  private static int seal(byte[] bytes, String shortUrl) {
    CRC32C checksum = new CRC32C();
    checksum.update(shortUrl.getBytes(UTF_8));
    checksum.update(bytes, Integer.BYTES, bytes.length - Integer.BYTES);
    return (int) checksum.getValue();
  }
}

package gotourl.transfer.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.crypto.Sha256;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkWithCodes;
import gotourl.link.field.Checksums;
import gotourl.link.field.LinkField;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * The cell {@code exportedAs} of Goto's CSV export, which has checksums of what its row showed.
 * They are the base from which an import tells who has changed a value. The format is described in
 * docs/internals/records.md.
 *
 * @param server the {@link #serverOf checksum of the store}
 * @param identity the checksum of the link's domain and creation time
 * @param readOnly the checksum of each cell in {@link #READ_ONLY}
 * @param checksums the checksum of each field that does not have its default
 */
public record ExportedValues(
    int server, int identity, List<Integer> readOnly, Map<LinkField, Integer> checksums) {

  public static final String COLUMN = "exportedAs";

  /** The columns that change without an edit, and in which users may expect to make one. */
  public static final List<LinkField> READ_ONLY =
      List.of(LinkField.STATE, LinkField.CLICKS, LinkField.VISITS_COUNTED, LinkField.FORMER_CODES);

  /** Stands for the base of a new row, whose link would have only defaults. */
  public static final ExportedValues NONE =
      new ExportedValues(0, 0, Collections.nCopies(READ_ONLY.size(), 0), Map.of());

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

  private static final int HEAD_BYTES = (3 + READ_ONLY.size()) * Integer.BYTES;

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

  /** Returns the values of a row that shows this link, and has these cells. */
  public static ExportedValues of(
      int server, Link shown, String domain, Function<LinkField, String> cells) {
    return new ExportedValues(
        server,
        identity(domain, shown.created()),
        READ_ONLY.stream().map(field -> Checksums.of(cells.apply(field))).toList(),
        Checksums.of(asShown(shown.content())));
  }

  /** Returns a checksum that the store shares only with its backups and complete copies. */
  public static int serverOf(LinkStore store) {
    return (int) Sha256.prefixOf(COLUMN + " " + HexFormat.of().formatHex(store.secret()));
  }

  /**
   * Returns whether a read-only cell was edited, other than by clearing it or formatting a count.
   */
  public boolean isEdited(LinkField field, String cell) {
    int exported = readOnly.get(READ_ONLY.indexOf(field));
    return !cell.isEmpty()
        && Checksums.of(cell) != exported
        && (!Character.isDigit(cell.charAt(0))
            || Checksums.of(cell.replaceAll("\\D", "")) != exported);
  }

  private static int identity(String domain, Instant created) {
    return Checksums.of(domain + " " + created.toEpochMilli());
  }

  /** Returns the checksum of a value as it is shown. */
  public static int checksum(LinkField field, LinkContent content) {
    return Checksums.of(field, asShown(content));
  }

  /** A row shows a fetched title like a typed one. */
  private static LinkContent asShown(LinkContent content) {
    return content.withMetadata(content.metadata().asTyped());
  }

  public int get(LinkField field) {
    return checksums.getOrDefault(field, Checksums.DEFAULT);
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
    ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + Checksums.FIELD_BYTES * checksums.size());
    out.putInt(0).putInt(server).putInt(identity);
    readOnly.forEach(out::putInt);
    Checksums.write(checksums, out);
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
    int server = in.getInt();
    int identity = in.getInt();
    List<Integer> readOnly = READ_ONLY.stream().map(_ -> in.getInt()).toList();
    return Optional.of(new ExportedValues(server, identity, readOnly, Checksums.read(in)));
  }

  /** Returns the first checksum of a cell, which covers the short URL and the other bytes. */
  private static int seal(byte[] bytes, String shortUrl) {
    CRC32C checksum = new CRC32C();
    checksum.update(shortUrl.getBytes(UTF_8));
    checksum.update(bytes, Integer.BYTES, bytes.length - Integer.BYTES);
    return (int) checksum.getValue();
  }
}

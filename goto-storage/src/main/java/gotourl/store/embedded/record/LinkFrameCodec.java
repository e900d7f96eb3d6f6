package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.link.ApplyBase;
import gotourl.link.FetchedTitle;
import gotourl.link.ImportBaseline;
import gotourl.link.Lineage;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.PasswordHash;
import gotourl.link.SocialPreview;
import gotourl.link.Tags;
import gotourl.link.code.LinkKey;
import gotourl.link.rule.Rules;
import gotourl.link.url.UrlTemplate;
import gotourl.owner.Owner;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Encodes and decodes the optional fields of a link as a sequence of {@code tag varint | length
 * varint | value}. They are sorted by tag. Those that this class does not decode, such as {@link
 * RetryField} and {@link VisitsField}, come last.
 *
 * <p>The domain field is part of the key and is handled by {@link DomainField}.
 *
 * @param metadata the metadata, excluding the tags
 * @param tags the numbers of the link's tags
 * @param unknown the raw bytes of the fields that this class does not decode
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is never called.
public record LinkFrameCodec(
    LinkSettings settings,
    LinkMetadata metadata,
    int author,
    int[] tags,
    Lineage lineage,
    byte[] unknown) {

  public static final byte[] NO_BYTES = {};

  public static final LinkFrameCodec NONE =
      new LinkFrameCodec(
          LinkSettings.NONE,
          LinkMetadata.EMPTY,
          LinkContent.NO_AUTHOR,
          NumberedTags.NO_NUMBERS,
          Lineage.NONE,
          NO_BYTES);

  static final int FLAGS = 2;
  private static final int VALID_SINCE = 3;
  private static final int VALID_UNTIL = 4;
  private static final int REDIRECT_STATUS = 5;
  private static final int CACHE_SECONDS = 6;
  static final int TITLE = 7;
  static final int NOTE = 8;
  static final int AUTHOR = 10;
  private static final int MAX_VISITS = 11;
  private static final int PASSWORD = 12;
  private static final int RULES = 13;
  static final int TAGS = 14;
  static final int IMPORTED_VISITS = 16;

  /**
   * A renamed link's new code, stored in the frame of its previous code. The disabled flag is
   * always set too, and the field has no effect without it.
   */
  static final int MOVED_TO = 18;

  static final int PREVIOUS_CODES = 19;

  private static final int PREVIEW_TITLE = 20;
  private static final int PREVIEW_DESCRIPTION = 21;
  private static final int PREVIEW_IMAGE = 22;

  private static final int EXTRA_PATH = 23;
  static final int TEMPLATE = 24;

  /** Marks the first codes in {@link #PREVIOUS_CODES} as aliases (see {@link #aliasMark}). */
  private static final int ALIASES = 25;

  private static final int ALIASES_FIELD_BYTES = 7;

  static final int OWNER = 26;

  /**
   * Marks a private link, with a byte that is 1 if the link is enabled. The byte overrides the
   * disabled flag, which releases up to 0.8.0 set in every private link.
   */
  private static final int PRIVATE = 27;

  /**
   * Marks a link that a release up to 0.8.0 saved in a private domain. Only its byte is read, in
   * the same way as that of {@link #PRIVATE}.
   */
  private static final int IN_PRIVATE_DOMAIN = 28;

  private static final int FETCHED_TITLE = 29;
  static final int LINEAGE = 30;

  /** The field of a tombstone that holds {@link JournalRecord.Tombstone#heir}. */
  static final int HEIR = 31;

  /**
   * Replaces {@link #RULES} in some frames of releases up to 0.8.0, and is only read. It starts
   * with a byte that is 1 if the link is enabled, which overrides the disabled flag.
   */
  private static final int WITHHELD_RULES = 40;

  static final int EXTERNAL_ID = 41;

  /** Marks a link that an undo has moved to the trash. */
  private static final int UNDONE = 65;

  private static final int IMPORT_BASELINE = 66;

  /** Marks an archived link. */
  static final int ARCHIVED = 67;

  private static final int CONFIRM_VISIT = 68;
  private static final int EXPIRED_URL = 69;
  private static final int APPLY_BASE = 70;

  /** The field of a tombstone that stands for {@link JournalRecord.Tombstone#erasesHistory}. */
  static final int ERASES_HISTORY = 71;

  private static final int APPENDS = 1;
  private static final int IGNORES = 2;

  static final int DISABLED = 1;
  static final int TRASHED = 1 << 1;
  private static final int FORWARDS_QUERY = 1 << 2;
  private static final int CRAWLABLE = 1 << 3;
  private static final int FLAGS_KNOWN = DISABLED | TRASHED | FORWARDS_QUERY | CRAWLABLE;

  private static final int MAX_STATUS = 308;

  /** The maximum size of all numeric fields plus the tag and length prefixes of other fields. */
  private static final int MAX_NUMBERS_BYTES = 139;

  private static final int MAX_UTF_8_BYTES = 3;

  /** Returns the fields for a link's content, whose tags must already have numbers. */
  static LinkFrameCodec of(LinkContent content, Lineage lineage, byte[] unknown) {
    int[] tags = NumberedTags.numbersOf(content.metadata().tags());
    return new LinkFrameCodec(
        content.settings(), content.metadata(), content.author(), tags, lineage, unknown);
  }

  /** Returns whether a field is known to have no effect on the settings of a link. */
  static boolean isMetadata(long tag) {
    return tag == DomainField.TAG
        || tag == RetryField.TAG
        || tag == TITLE
        || tag == NOTE
        || tag == AUTHOR
        || tag == TAGS
        || tag == IMPORTED_VISITS
        || tag == PREVIOUS_CODES
        || tag == ALIASES
        || tag == OWNER
        || tag == FETCHED_TITLE
        || tag == LINEAGE
        || tag == EXTERNAL_ID
        || tag == IMPORT_BASELINE
        || tag == APPLY_BASE
        || tag == ARCHIVED;
  }

  /** Returns the metadata with the tag names resolved. */
  LinkMetadata metadata(TagTable table) {
    return tags.length == 0 ? metadata : metadata.withTags(NumberedTags.of(tags, table));
  }

  boolean isEmpty() {
    return metadata.baseline().isNone() && hasAtMostBaseline();
  }

  private boolean hasAtMostBaseline() {
    return unknown.length == 0
        && author == LinkContent.NO_AUTHOR
        && tags.length == 0
        && settings.equals(LinkSettings.NONE)
        && metadata.title().isEmpty()
        && metadata.fetchedTitle().isEmpty()
        && metadata.note().isEmpty()
        && metadata.externalId().isEmpty()
        && metadata.importedVisits() == 0
        && metadata.otherCodes().isEmpty()
        && metadata.owner().isNone()
        && !metadata.archived()
        && metadata.applyBase().isNone()
        && lineage.equals(Lineage.NONE);
  }

  /** Returns an upper bound for the length of {@link #write}'s result. */
  public int maxBytes() {
    return isEmpty() ? 0 : maxBytesWithoutRules() + rules().length;
  }

  private int maxBytesWithoutRules() {
    int bytes = MAX_NUMBERS_BYTES + (metadata.aliases().isEmpty() ? 0 : ALIASES_FIELD_BYTES);
    bytes += settings.isUndone() ? 3 : 0;
    bytes += metadata.archived() ? 3 : 0;
    bytes += metadata.externalId().isEmpty() ? 0 : 3 + maxBytes(metadata.externalId());
    bytes += settings.confirmsVisit() ? 3 : 0;
    bytes += settings.expiredUrl().map(url -> 4 + maxBytes(url)).orElse(0);
    bytes += metadata.baseline().isNone() ? 0 : 3 + metadata.baseline().size();
    bytes += metadata.applyBase().isNone() ? 0 : 3 + metadata.applyBase().size();
    bytes += metadata.fetchedTitle().isEmpty() ? 0 : 2 + FetchedTitle.BYTES;
    bytes += lineage.equals(Lineage.NONE) ? 0 : 3 + lineage.toBytes().length;
    for (String code : metadata.otherCodes()) {
      bytes += 1 + maxBytes(code);
    }
    return bytes
        + maxBytes(metadata.title())
        + maxBytes(metadata.note())
        + maxBytes(metadata.owner().text())
        + maxBytes(password())
        + maxBytes(settings.preview().title())
        + maxBytes(settings.preview().description())
        + maxBytes(settings.preview().image())
        + template().length()
        + maxBytes(settings.movedTo().orElse(""))
        + TagField.MAX_NUMBER_BYTES * tags.length
        + unknown.length;
  }

  /** Returns an upper bound for the UTF-8 size of a text, which is exact for ASCII. */
  private static int maxBytes(String text) {
    int bytes = 0;
    for (int i = 0; i < text.length(); i++) {
      bytes += text.charAt(i) < 0x80 ? 1 : MAX_UTF_8_BYTES;
    }
    return bytes;
  }

  private String password() {
    return settings.password().map(PasswordHash::text).orElse("");
  }

  private String template() {
    return settings.template().map(UrlTemplate::text).orElse("");
  }

  private byte[] rules() {
    return settings.rules().isEmpty() ? NO_BYTES : RulesCodec.write(settings.rules());
  }

  public byte[] write() {
    if (hasAtMostBaseline()) {
      return writeBaseline();
    }

    byte[] rules = rules();
    ByteBuffer out = ByteBuffer.allocate(maxBytesWithoutRules() + rules.length);
    int flags = flags();
    if (flags != 0) {
      writeNumber(out, FLAGS, flags);
    }
    settings.validSince().ifPresent(since -> writeTime(out, VALID_SINCE, since));
    settings.validUntil().ifPresent(until -> writeTime(out, VALID_UNTIL, until));
    if (settings.redirectStatus() != LinkSettings.DEFAULT_STATUS) {
      writeNumber(out, REDIRECT_STATUS, settings.redirectStatus());
    }
    if (settings.cacheSeconds() != 0) {
      writeNumber(out, CACHE_SECONDS, settings.cacheSeconds());
    }
    writeText(out, TITLE, metadata.title());
    writeText(out, NOTE, metadata.note());
    if (author != LinkContent.NO_AUTHOR) {
      writeNumber(out, AUTHOR, author);
    }
    if (settings.hasVisitLimit()) {
      writeNumber(out, MAX_VISITS, settings.maxVisits());
    }
    writeText(out, PASSWORD, password());
    writeBytes(out, RULES, rules);
    TagField.write(out, tags);
    if (metadata.importedVisits() != 0) {
      writeNumber(out, IMPORTED_VISITS, metadata.importedVisits());
    }
    writeBytes(out, MOVED_TO, settings.movedTo().map(this::movedTo).orElse(NO_BYTES));
    writeBytes(out, PREVIOUS_CODES, codes(metadata.otherCodes()));
    writeText(out, PREVIEW_TITLE, settings.preview().title());
    writeText(out, PREVIEW_DESCRIPTION, settings.preview().description());
    writeText(out, PREVIEW_IMAGE, settings.preview().image());
    switch (settings.extraPath()) {
      case NONE -> {}
      case APPEND -> writeNumber(out, EXTRA_PATH, APPENDS);
      case IGNORE -> writeNumber(out, EXTRA_PATH, IGNORES);
    }
    writeText(out, TEMPLATE, template());
    writeBytes(out, ALIASES, aliasMark(metadata.aliases()));
    writeText(out, OWNER, metadata.owner().text());
    writeBytes(out, PRIVATE, settings.isPrivate() ? afterEnabled(NO_BYTES) : NO_BYTES);
    metadata.fetchedTitle().ifPresent(title -> writeBytes(out, FETCHED_TITLE, title.toBytes()));
    writeBytes(out, LINEAGE, lineage.toBytes());
    writeText(out, EXTERNAL_ID, metadata.externalId());
    writeBytes(out, UNDONE, settings.isUndone() ? new byte[] {1} : NO_BYTES);
    writeBytes(out, IMPORT_BASELINE, metadata.baseline().toBytes());
    writeBytes(out, ARCHIVED, metadata.archived() ? new byte[] {1} : NO_BYTES);
    writeBytes(out, CONFIRM_VISIT, settings.confirmsVisit() ? new byte[] {1} : NO_BYTES);
    writeText(out, EXPIRED_URL, settings.expiredUrl().orElse(""));
    writeBytes(out, APPLY_BASE, metadata.applyBase().toBytes());
    out.put(unknown);
    byte[] block = new byte[out.position()];
    out.get(0, block);
    return block;
  }

  /** The fast path for plain links, imported or not. */
  private byte[] writeBaseline() {
    if (metadata.baseline().isNone()) {
      return NO_BYTES;
    }
    ByteBuffer out = ByteBuffer.allocate(3 + metadata.baseline().size());
    writeBytes(out, IMPORT_BASELINE, metadata.baseline().toBytes());
    return Arrays.copyOf(out.array(), out.position());
  }

  /** Encodes the fields of a tombstone, except for the domain. */
  static byte[] ofTombstone(JournalRecord.Tombstone tombstone) {
    ByteBuffer out = ByteBuffer.allocate(2 * (2 + Varint.MAX_LONG_BYTES));
    tombstone.heir().ifPresent(number -> writeNumber(out, HEIR, number));
    if (tombstone.erasesHistory()) {
      writeNumber(out, ERASES_HISTORY, 1);
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  /** Encodes a flag byte (1 if the previous code still redirects) and the link's new code. */
  private byte[] movedTo(String code) {
    return afterEnabled(code.getBytes(StandardCharsets.UTF_8));
  }

  private byte[] afterEnabled(byte[] value) {
    return ByteBuffer.allocate(1 + value.length)
        .put((byte) (settings.enabled() ? 1 : 0))
        .put(value)
        .array();
  }

  /** Encodes short codes, each with a one-byte length prefix. */
  private static byte[] codes(List<String> list) {
    if (list.isEmpty()) {
      return NO_BYTES;
    }
    ByteBuffer codes = ByteBuffer.allocate(list.size() * (1 + LinkKey.MAX_CODE_BYTES));
    for (String code : list) {
      byte[] text = code.getBytes(StandardCharsets.UTF_8);
      codes.put((byte) text.length).put(text);
    }
    return Arrays.copyOf(codes.array(), codes.position());
  }

  /**
   * Encodes the number of aliases and their checksum. An early release may have changed the list of
   * codes and carried this field over, and a previous code must not then pass for an alias.
   */
  private static byte[] aliasMark(List<String> aliases) {
    if (aliases.isEmpty()) {
      return NO_BYTES;
    }
    CRC32C checksum = new CRC32C();
    checksum.update(codes(aliases));
    return ByteBuffer.allocate(1 + Integer.BYTES)
        .put((byte) aliases.size())
        .putInt((int) checksum.getValue())
        .array();
  }

  private int flags() {
    return (settings.enabled() && settings.isCurrentCode() ? 0 : DISABLED)
        | (settings.trashed() ? TRASHED : 0)
        | (settings.forwardsQuery() ? FORWARDS_QUERY : 0)
        | (settings.crawlable() ? CRAWLABLE : 0);
  }

  private static void writeNumber(ByteBuffer out, int tag, long value) {
    int lengthAt = begin(out, tag);
    Varint.write(out, value);
    end(out, lengthAt);
  }

  private static void writeTime(ByteBuffer out, int tag, Instant time) {
    int lengthAt = begin(out, tag);
    Varint.writeZigzag(out, time.toEpochMilli());
    end(out, lengthAt);
  }

  /** Starts a numeric field, whose length fits in one byte. */
  private static int begin(ByteBuffer out, int tag) {
    Varint.write(out, tag);
    out.put((byte) 0);
    return out.position() - 1;
  }

  private static void end(ByteBuffer out, int lengthAt) {
    out.put(lengthAt, (byte) (out.position() - lengthAt - 1));
  }

  private static void writeText(ByteBuffer out, int tag, String text) {
    if (!text.isEmpty()) {
      writeBytes(out, tag, text.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static void writeBytes(ByteBuffer out, int tag, byte[] bytes) {
    if (bytes.length > 0) {
      Varint.write(out, tag);
      Varint.write(out, bytes.length);
      out.put(bytes);
    }
  }

  /** Returns the unknown fields, omitting the one with this tag. */
  static byte[] without(int omitted, byte[] unknown) {
    ByteArrayOutputStream rest = new ByteArrayOutputStream(unknown.length);
    ByteBuffer in = ByteBuffer.wrap(unknown);
    while (in.hasRemaining()) {
      int start = in.position();
      int tag = Math.clamp(Varint.read(in), 0, Integer.MAX_VALUE);
      int length = (int) Varint.read(in);
      in.position(in.position() + length);
      if (tag != omitted) {
        rest.write(unknown, start, in.position() - start);
      }
    }
    return rest.toByteArray();
  }

  /**
   * Reads the fields of a frame whose checksum is valid.
   *
   * @throws MalformedRecordException if a field is truncated or has an invalid value
   */
  static LinkFrameCodec read(byte[] bytes, int from, int count) {
    return count == 0 ? NONE : new Parser(bytes, from, count).all();
  }

  private static final class Parser {

    private final ByteBuffer in;
    private final int first;
    private byte[] unknown = NO_BYTES;
    private boolean hasSettings;
    private int flags;
    private Optional<Instant> validSince = Optional.empty();
    private Optional<Instant> validUntil = Optional.empty();
    private int redirectStatus = LinkSettings.DEFAULT_STATUS;
    private int cacheSeconds;
    private int maxVisits = LinkSettings.NO_VISIT_LIMIT;
    private boolean confirmsVisit;
    private Optional<String> expiredUrl = Optional.empty();
    private Optional<PasswordHash> password = Optional.empty();
    private Rules rules = Rules.NONE;
    private SocialPreview preview = SocialPreview.NONE;
    private ExtraPath extraPath = ExtraPath.NONE;
    private Optional<UrlTemplate> template = Optional.empty();
    private boolean isPrivate;
    private boolean isUndone;
    private boolean isArchived;
    private Owner owner = Owner.NONE;
    private String title = "";
    private Optional<FetchedTitle> fetchedTitle = Optional.empty();
    private ImportBaseline baseline = ImportBaseline.NONE;
    private ApplyBase applyBase = ApplyBase.NONE;
    private String note = "";
    private String externalId = "";
    private int author = LinkContent.NO_AUTHOR;
    private int[] tags = NumberedTags.NO_NUMBERS;
    private long importedVisits;
    private Optional<String> movedTo = Optional.empty();
    private boolean redirects;
    private List<String> otherCodes = List.of();
    private byte[] aliasMark = NO_BYTES;
    private Lineage lineage = Lineage.NONE;

    Parser(byte[] bytes, int from, int count) {
      in = ByteBuffer.wrap(bytes, from, count);
      first = from;
    }

    LinkFrameCodec all() {
      try {
        while (in.hasRemaining()) {
          field();
        }
        LinkMetadata metadata =
            new LinkMetadata(
                title,
                note,
                Tags.NONE,
                importedVisits,
                List.of(),
                List.of(),
                owner,
                fetchedTitle,
                baseline,
                isArchived,
                externalId,
                applyBase);
        return new LinkFrameCodec(
            hasSettings ? settings() : LinkSettings.NONE,
            otherCodes.isEmpty() ? metadata : metadata.withOtherCodes(otherCodes, aliases()),
            author,
            tags,
            lineage,
            unknown);
      } catch (BufferUnderflowException e) {
        throw new MalformedRecordException("a field is truncated");
      } catch (IllegalArgumentException e) {
        throw new MalformedRecordException("a field is invalid: " + e.getMessage());
      }
    }

    private LinkSettings settings() {
      boolean isDisabled = (flags & DISABLED) != 0;
      LinkSettings read =
          new LinkSettings(
              !isDisabled || redirects,
              (flags & TRASHED) != 0,
              isUndone,
              validSince,
              validUntil,
              (flags & FORWARDS_QUERY) != 0,
              redirectStatus,
              cacheSeconds,
              (flags & CRAWLABLE) != 0,
              maxVisits,
              confirmsVisit,
              expiredUrl,
              password,
              rules,
              preview,
              extraPath,
              template,
              isPrivate,
              // Without the flag, an older Goto version has made this code a separate link.
              isDisabled ? movedTo : Optional.empty());
      // Links without settings share one object.
      return read.equals(LinkSettings.NONE) ? LinkSettings.NONE : read;
    }

    private void field() {
      int start = in.position();
      long tag = Varint.read(in);
      if (tag == DomainField.TAG && start != first) {
        throw new MalformedRecordException("the domain is not the first field");
      }
      int length = Varint.readLength(in);
      ByteBuffer value = in.slice(in.position(), length);
      in.position(in.position() + length);
      if (tag == DomainField.TAG) {
        return; // Skip the domain field, because LinkFrame has already read it.
      }
      hasSettings |= !isMetadata(tag);
      if (!readValue(tag, value)) {
        int known = unknown.length;
        unknown = Arrays.copyOf(unknown, known + in.position() - start);
        in.get(start, unknown, known, unknown.length - known);
      } else if (value.hasRemaining()) {
        throw new MalformedRecordException("a field has trailing bytes");
      }
    }

    /** Reads a field's value. Returns false if the field's tag is unknown. */
    private boolean readValue(long tag, ByteBuffer value) {
      switch (Math.clamp(tag, 0, Integer.MAX_VALUE)) {
        case FLAGS -> flags = upTo(FLAGS_KNOWN, Varint.read(value));
        case VALID_SINCE -> validSince = Optional.of(time(value));
        case VALID_UNTIL -> validUntil = Optional.of(time(value));
        case REDIRECT_STATUS -> redirectStatus = upTo(MAX_STATUS, Varint.read(value));
        case CACHE_SECONDS ->
            cacheSeconds = upTo(LinkSettings.MAX_CACHE_SECONDS, Varint.read(value));
        case TITLE -> title = text(value);
        case ARCHIVED -> isArchived = value.get() == 1;
        case UNDONE -> isUndone = value.get() == 1;
        case FETCHED_TITLE -> fetchedTitle = Optional.of(FetchedTitle.read(value));
        case IMPORT_BASELINE -> baseline = ImportBaseline.read(value);
        case APPLY_BASE -> applyBase = ApplyBase.read(value);
        case LINEAGE -> lineage = Lineage.read(value);
        case NOTE -> note = text(value);
        case EXTERNAL_ID -> externalId = text(value);
        case MAX_VISITS -> maxVisits = upTo(Integer.MAX_VALUE, Varint.read(value));
        case CONFIRM_VISIT -> confirmsVisit = value.get() == 1;
        case EXPIRED_URL -> expiredUrl = Optional.of(text(value));
        case PASSWORD -> password = Optional.of(new PasswordHash(text(value)));
        case RULES -> rules = RulesCodec.read(value);
        case WITHHELD_RULES -> {
          redirects = value.get() == 1;
          Rules withheld = RulesCodec.read(value);
          // If both fields are present, the first release has since saved other rules.
          rules = rules.isEmpty() ? withheld : rules;
        }
        case TAGS -> tags = TagField.read(value);
        case IMPORTED_VISITS -> importedVisits = Varint.read(value);
        case MOVED_TO -> {
          redirects = value.get() == 1;
          movedTo = Optional.of(text(value));
        }
        case PREVIOUS_CODES -> otherCodes = texts(value);
        case ALIASES -> {
          aliasMark = new byte[value.remaining()];
          value.get(aliasMark);
        }
        case PREVIEW_TITLE -> preview = preview.withTitle(text(value));
        case PREVIEW_DESCRIPTION -> preview = preview.withDescription(text(value));
        // The stored URL is already normalized, and parsing it would slow down every redirect.
        case PREVIEW_IMAGE ->
            preview = new SocialPreview(preview.title(), preview.description(), text(value));
        case EXTRA_PATH ->
            extraPath =
                switch (upTo(IGNORES, Varint.read(value))) {
                  case APPENDS -> ExtraPath.APPEND;
                  case IGNORES -> ExtraPath.IGNORE;
                  default -> ExtraPath.NONE;
                };
        case TEMPLATE -> template = Optional.of(new UrlTemplate(text(value)));
        case OWNER -> owner = Owner.of(text(value));
        case PRIVATE -> {
          redirects = value.get() == 1;
          isPrivate = true;
        }
        case IN_PRIVATE_DOMAIN -> redirects = value.get() == 1;
        case AUTHOR -> author = upTo(Integer.MAX_VALUE, Varint.read(value));
        default -> {
          return false;
        }
      }
      return true;
    }

    /** Checks a value's range. */
    private static int upTo(int max, long value) {
      if (value < 0 || value > max) {
        throw new MalformedRecordException("a field has the unsupported value " + value);
      }
      return (int) value;
    }

    private static Instant time(ByteBuffer value) {
      return Instant.ofEpochMilli(Varint.readZigzag(value));
    }

    private List<String> aliases() {
      int count = aliasMark.length == 0 ? 0 : Byte.toUnsignedInt(aliasMark[0]);
      List<String> aliases = otherCodes.subList(0, Math.min(count, otherCodes.size()));
      return Arrays.equals(aliasMark(aliases), aliasMark) ? aliases : List.of();
    }

    private static List<String> texts(ByteBuffer value) {
      List<String> texts = new ArrayList<>();
      while (value.hasRemaining()) {
        byte[] text = new byte[Byte.toUnsignedInt(value.get())];
        value.get(text);
        texts.add(new String(text, StandardCharsets.UTF_8));
      }
      return texts;
    }

    private static String text(ByteBuffer value) {
      byte[] text = new byte[value.remaining()];
      value.get(text);
      return new String(text, StandardCharsets.UTF_8);
    }
  }
}

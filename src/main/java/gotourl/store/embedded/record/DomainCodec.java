package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.AppLinkFile;
import gotourl.link.domain.DomainName;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/**
 * Encodes and decodes the records of domains (docs/format-records.md, "Domains"). No other class
 * knows their byte layout.
 *
 * <pre>
 *   domain         time | number | flags u8 | name | base | unknown | expired    each text: bytes | ASCII
 *   domain removed time | number
 *   domain options time | number | flags u8 | template | apple | android         each text: bytes | UTF-8
 * </pre>
 *
 * An unset target or file is empty, and so is the name of the default domain.
 */
public final class DomainCodec {

  public static final int SET = 13;
  public static final int REMOVED = 14;
  public static final int OPTIONS = 17;

  /** The minimum size of a removal frame: checksum, length, kind, time and number. */
  static final int MIN_FRAME_BYTES = 4 + 1 + 1 + 1 + 1;

  private static final int FOLDS_CASE = 1;
  private static final int EXPIRED_IS_GONE = 1 << 1;
  private static final int FLAGS_KNOWN = FOLDS_CASE | EXPIRED_IS_GONE;

  // The flags of an options frame.
  private static final int IGNORES_SEPARATORS = 1;
  private static final int PRIVATE = 1 << 1;

  /** An upper bound for the size of a payload, excluding its strings. */
  private static final int MAX_FIXED_BYTES = 64;

  private DomainCodec() {}

  static boolean isDomain(int kind) {
    return kind == SET || kind == REMOVED || kind == OPTIONS;
  }

  public static int maxBytes() {
    return Math.max(
        MAX_FIXED_BYTES + DomainName.MAX_CHARS + 3 * UrlPolicy.MAX_TARGET_LENGTH,
        maxOptionsBytes());
  }

  public static int maxOptionsBytes() {
    return MAX_FIXED_BYTES + UrlTemplate.MAX_LENGTH + 2 * AppLinkFile.MAX_BYTES;
  }

  public static int maxBytes(String name, Fallbacks fallbacks) {
    return MAX_FIXED_BYTES
        + name.length()
        + bytes(fallbacks.base())
        + bytes(fallbacks.unknown())
        + bytes(fallbacks.expired());
  }

  private static int bytes(Optional<String> target) {
    return target.map(String::length).orElse(0);
  }

  /** Writes a payload with times relative to {@code epochMillis}, and returns the frame's kind. */
  static int encode(ByteBuffer out, long epochMillis, LinkRecord.OfDomain record) {
    Varint.writeZigzag(out, record.time().toEpochMilli() - epochMillis);
    Varint.write(out, record.number());
    return switch (record) {
      case LinkRecord.DomainSet(NamedDomain domain, Instant _) -> {
        encode(out, domain);
        yield SET;
      }
      case LinkRecord.DomainOptionsSet(int _, DomainOptions options, Instant _) -> {
        encode(out, options);
        yield OPTIONS;
      }
      case LinkRecord.DomainRemoved _ -> REMOVED;
    };
  }

  private static void encode(ByteBuffer out, NamedDomain domain) {
    Fallbacks fallbacks = domain.fallbacks();
    boolean folds = !domain.isDefault() && domain.domain().foldsCase();
    out.put((byte) ((folds ? FOLDS_CASE : 0) | (fallbacks.expiredIsGone() ? EXPIRED_IS_GONE : 0)));
    write(out, domain.isDefault() ? "" : domain.name());
    write(out, fallbacks.base().orElse(""));
    write(out, fallbacks.unknown().orElse(""));
    write(out, fallbacks.expired().orElse(""));
  }

  private static void encode(ByteBuffer out, DomainOptions options) {
    out.put(
        (byte)
            ((options.ignoresSeparators() ? IGNORES_SEPARATORS : 0)
                | (options.isPrivate() ? PRIVATE : 0)));
    write(out, options.unknownTemplate().map(UrlTemplate::text).orElse(""));
    write(out, options.file(AppLinkFile.APPLE).orElse(""));
    write(out, options.file(AppLinkFile.ANDROID).orElse(""));
  }

  private static void write(ByteBuffer out, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    Varint.write(out, bytes.length);
    out.put(bytes);
  }

  /**
   * Reads the payload of a frame for which {@link #isDomain} is true.
   *
   * @throws MalformedRecordException if this version of Goto could not have written it
   */
  static LinkRecord.OfDomain decode(long epochMillis, int kind, ByteBuffer in) {
    try {
      Instant time = Instant.ofEpochMilli(epochMillis + Varint.readZigzag(in));
      long number = Varint.read(in);
      if (number < 0 || number > DomainTable.MAX_NUMBER || (number == 0 && kind == REMOVED)) {
        throw new MalformedRecordException("invalid domain number " + number);
      }
      LinkRecord.OfDomain record =
          switch (kind) {
            case SET -> new LinkRecord.DomainSet(decodeSet(in, (int) number), time);
            case OPTIONS -> new LinkRecord.DomainOptionsSet((int) number, decodeOptions(in), time);
            default -> new LinkRecord.DomainRemoved((int) number, time);
          };
      if (in.hasRemaining()) {
        throw new NewerVersionException("a domain has unknown fields");
      }
      return record;
    } catch (BufferUnderflowException e) {
      throw new MalformedRecordException("the payload is truncated");
    }
  }

  private static NamedDomain decodeSet(ByteBuffer in, int number) {
    int flags = in.get() & 0xff;
    if ((flags & ~FLAGS_KNOWN) != 0) {
      throw new NewerVersionException("a domain has unknown fields");
    }
    String name = read(in);
    if (name.isEmpty() != (number == DomainKey.DEFAULT_NUMBER)) {
      throw new MalformedRecordException(
          "domain " + number + " has the invalid name \"" + name + "\"");
    }
    Fallbacks fallbacks =
        new Fallbacks(optional(in), optional(in), optional(in), (flags & EXPIRED_IS_GONE) != 0);
    return new NamedDomain(
        new DomainKey(number, (flags & FOLDS_CASE) != 0),
        name.isEmpty() ? DomainKey.DEFAULT_NAME : name,
        fallbacks);
  }

  private static DomainOptions decodeOptions(ByteBuffer in) {
    int flags = in.get() & 0xff;
    if ((flags & ~(IGNORES_SEPARATORS | PRIVATE)) != 0) {
      throw new NewerVersionException("a domain has unknown options");
    }
    return DomainOptions.NONE
        .withIgnoresSeparators((flags & IGNORES_SEPARATORS) != 0)
        .withPrivate((flags & PRIVATE) != 0)
        .withUnknownTemplate(optional(in).map(DomainCodec::template))
        .withFile(AppLinkFile.APPLE, optional(in))
        .withFile(AppLinkFile.ANDROID, optional(in));
  }

  private static UrlTemplate template(String text) {
    if (UrlTemplate.parse(text) instanceof UrlTemplate.Valid(UrlTemplate template)) {
      return template;
    }
    throw new NewerVersionException("a domain has an unknown kind of template");
  }

  private static Optional<String> optional(ByteBuffer in) {
    String text = read(in);
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  private static String read(ByteBuffer in) {
    long length = Varint.read(in);
    if (length < 0 || length > in.remaining()) {
      throw new MalformedRecordException("the payload is truncated");
    }
    byte[] bytes = new byte[(int) length];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}

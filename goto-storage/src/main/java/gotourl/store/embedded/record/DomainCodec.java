package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainName;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlTemplate;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Encodes and decodes the records of domains (docs/internals/records.md, "Domains"). No other class
 * knows their byte layout.
 *
 * <pre>
 *   domain         time | number | flags u8 | name | base | unknown | expired    each text: bytes | ASCII
 *   domain removed time | number
 *   domain options time | number | flags u8 | template | apple | android         each text: bytes | UTF-8
 * </pre>
 *
 * The flags and texts are the rows of {@link DomainOption}, in order. An unset text is empty, and
 * so is the name of the default domain.
 */
public final class DomainCodec {

  static final int SET = 13;
  static final int REMOVED = 14;
  static final int OPTIONS = 21;

  // Releases up to 0.8.0 also wrote options as these kinds, which have the same layout.
  static final int BASIC_OPTIONS = 17;
  static final int BRAND_OPTIONS = 20;

  /** The minimum size of a removal frame: checksum, length, kind, time and number. */
  static final int MIN_FRAME_BYTES = 4 + 1 + 1 + 1 + 1;

  /** The flag of a domain frame that precedes the flags of the fallbacks. */
  private static final int FOLDS_CASE = 1;

  private static final Layout FALLBACKS = Layout.of(true, FOLDS_CASE << 1);
  private static final Layout OTHER_OPTIONS = Layout.of(false, 1);

  /** The texts that a frame always has. Unset ones after them are left out. */
  private static final int MIN_TEXTS = 3;

  /** An upper bound for the size of a payload, excluding its strings. */
  private static final int MAX_FIXED_BYTES = 64;

  private DomainCodec() {}

  static boolean isDomain(int kind) {
    return kind == SET
        || kind == REMOVED
        || kind == OPTIONS
        || kind == BASIC_OPTIONS
        || kind == BRAND_OPTIONS;
  }

  public static int maxBytes() {
    return Math.max(
        MAX_FIXED_BYTES + DomainName.MAX_CHARS + FALLBACKS.maxTextBytes(), maxOptionsBytes());
  }

  public static int maxOptionsBytes() {
    return MAX_FIXED_BYTES + OTHER_OPTIONS.maxTextBytes();
  }

  public static int maxBytes(String name, Fallbacks fallbacks) {
    List<String> targets = FALLBACKS.textsOf(NamedDomain.BLANK.withFallbacks(fallbacks));
    return MAX_FIXED_BYTES + name.length() + targets.stream().mapToInt(String::length).sum();
  }

  /** Writes a payload with times relative to {@code epochMillis}, and returns the frame's kind. */
  static int encode(ByteBuffer out, long epochMillis, JournalRecord.OfDomain record) {
    Varint.writeZigzag(out, record.time().toEpochMilli() - epochMillis);
    Varint.write(out, record.number());
    return switch (record) {
      case JournalRecord.DomainSet(NamedDomain domain, Instant _) -> {
        encode(out, domain);
        yield SET;
      }
      case JournalRecord.DomainOptionsSet(int _, DomainOptions options, Instant _) -> {
        encode(out, options);
        yield OPTIONS;
      }
      case JournalRecord.DomainRemoved _ -> REMOVED;
    };
  }

  private static void encode(ByteBuffer out, NamedDomain domain) {
    boolean folds = !domain.isDefault() && domain.domain().foldsCase();
    out.put((byte) ((folds ? FOLDS_CASE : 0) | FALLBACKS.flagsOf(domain)));
    RecordText.write(out, domain.isDefault() ? "" : domain.name());
    FALLBACKS.writeTexts(out, domain);
  }

  private static void encode(ByteBuffer out, DomainOptions options) {
    NamedDomain domain = NamedDomain.BLANK.withOptions(options);
    out.put((byte) OTHER_OPTIONS.flagsOf(domain));
    OTHER_OPTIONS.writeTexts(out, domain);
  }

  /** Reads the part of a payload that follows its time. */
  static JournalRecord.OfDomain decode(Instant time, int kind, ByteBuffer in) {
    long number = Varint.read(in);
    if (number < 0 || number > DomainTable.MAX_NUMBER || (number == 0 && kind == REMOVED)) {
      throw new MalformedRecordException("invalid domain number " + number);
    }
    JournalRecord.OfDomain record =
        switch (kind) {
          case SET -> new JournalRecord.DomainSet(decodeSet(in, (int) number), time);
          case OPTIONS, BASIC_OPTIONS, BRAND_OPTIONS ->
              new JournalRecord.DomainOptionsSet((int) number, decodeOptions(in), time);
          default -> new JournalRecord.DomainRemoved((int) number, time);
        };
    if (in.hasRemaining()) {
      throw new MalformedRecordException("a domain has unknown fields");
    }
    return record;
  }

  private static NamedDomain decodeSet(ByteBuffer in, int number) {
    int flags = in.get() & 0xff;
    if (FALLBACKS.hasUnknown(flags)) {
      throw new MalformedRecordException("a domain has unknown fields");
    }
    String name = readText(in);
    if (name.isEmpty() != (number == DomainKey.DEFAULT_NUMBER)) {
      throw new MalformedRecordException(
          "domain " + number + " has the invalid name \"" + name + "\"");
    }
    return new NamedDomain(
        new DomainKey(number, (flags & FOLDS_CASE) != 0),
        name.isEmpty() ? DomainKey.DEFAULT_NAME : name,
        FALLBACKS.read(in, flags).fallbacks());
  }

  private static DomainOptions decodeOptions(ByteBuffer in) {
    int flags = in.get() & 0xff;
    if (OTHER_OPTIONS.hasUnknown(flags)) {
      throw new MalformedRecordException("a domain has unknown options");
    }
    return OTHER_OPTIONS.read(in, flags).options();
  }

  private static String template(String text) {
    if (UrlTemplate.parse(text) instanceof UrlTemplate.Valid(UrlTemplate template)) {
      return template.text();
    }
    throw new MalformedRecordException("a domain has an unknown kind of template");
  }

  private static String readText(ByteBuffer in) {
    return StandardCharsets.UTF_8.decode(RecordText.readBytes(in)).toString();
  }

  /** The options in one kind of frame. Each flag has the next bit, from {@code firstBit} on. */
  private record Layout(List<DomainOption> flags, int firstBit, List<DomainOption> texts) {

    static Layout of(boolean isFallback, int firstBit) {
      List<DomainOption> flags = new ArrayList<>();
      List<DomainOption> texts = new ArrayList<>();
      for (DomainOption option : DomainOption.ALL) {
        if (option.isFallback() == isFallback) {
          (option.isBoolean() ? flags : texts).add(option);
        }
      }
      return new Layout(flags, firstBit, texts);
    }

    int maxTextBytes() {
      return texts.stream().mapToInt(option -> option.kind().maxBytes()).sum();
    }

    int flagsOf(NamedDomain domain) {
      int bits = 0;
      for (int i = 0; i < flags.size(); i++) {
        bits |= flags.get(i).isSet(domain) ? firstBit << i : 0;
      }
      return bits;
    }

    List<String> textsOf(NamedDomain domain) {
      return texts.stream().map(option -> Objects.toString(option.get(domain), "")).toList();
    }

    void writeTexts(ByteBuffer out, NamedDomain domain) {
      int count = texts.size();
      while (count > MIN_TEXTS && !texts.get(count - 1).isSet(domain)) {
        count--;
      }
      textsOf(domain).subList(0, count).forEach(text -> RecordText.write(out, text));
    }

    boolean hasUnknown(int bits) {
      return bits >= firstBit << flags.size();
    }

    NamedDomain read(ByteBuffer in, int bits) {
      NamedDomain domain = NamedDomain.BLANK;
      for (int i = 0; i < flags.size(); i++) {
        domain = flags.get(i).set(domain, (bits & (firstBit << i)) != 0);
      }
      for (int i = 0; i < texts.size() && (i < MIN_TEXTS || in.hasRemaining()); i++) {
        DomainOption option = texts.get(i);
        String text = readText(in);
        if (!text.isEmpty()) {
          domain =
              option.set(
                  domain, option.kind() == DomainOption.Kind.TEMPLATE ? template(text) : text);
        }
      }
      return domain;
    }
  }
}

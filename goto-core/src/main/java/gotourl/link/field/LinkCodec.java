package gotourl.link.field;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.io.Varint;
import gotourl.link.ApplyBase;
import gotourl.link.FetchedTitle;
import gotourl.link.ImportBaseline;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a link for temporary files and caches. The format changes with the {@linkplain
 * LinkField#SIMPLE simple fields}, and need not stay readable. The reader trusts its input.
 */
public final class LinkCodec {

  /** A number that rises with each new field. Raise its first term after any other change. */
  public static final int VERSION = 2 + LinkField.SIMPLE.size();

  /** The limit on an encoded link, which is above the size of the largest valid one. */
  public static final int MAX_BYTES = 192 << 10;

  // The types of values.
  private static final byte NULL = 0;
  private static final byte FALSE = 1;
  private static final byte TRUE = 2;
  private static final byte NUMBER = 3;
  private static final byte TIME = 4;
  private static final byte TEXT = 5;
  private static final byte LIST = 6;

  private final ByteBuffer out;

  private LinkCodec(ByteBuffer out) {
    this.out = out;
  }

  /** Overwrites a buffer of {@link #MAX_BYTES} with the link, and returns it ready for reading. */
  public static ByteBuffer write(Link link, ByteBuffer buffer) {
    return new LinkCodec(buffer).write(link);
  }

  private ByteBuffer write(Link link) {
    LinkSettings settings = link.settings();
    LinkMetadata metadata = link.metadata();
    out.clear().putLong(link.number()).putInt(link.version()).putInt(link.author());
    out.putInt(link.key().domain());
    writeValue(link.key().code());
    writeValue(link.target());
    writeValue(link.created());
    writeValue(link.changed());
    writeValue(settings.trashed());
    writeValue(settings.isUndone());
    writeValue(settings.movedTo().orElse(null));
    writeValue(settings.password().map(PasswordHash::text).orElse(null));
    Varint.write(out, settings.rules().rules().size());
    if (!settings.rules().isEmpty()) {
      settings.rules().texts().forEach(this::writeRule);
    }
    writeValue(metadata.previousCodes());
    Varint.write(out, metadata.tags().names().size());
    metadata.tags().names().forEach(tag -> writeValue(tag.text()));
    Varint.writeText(out, metadata.baseline().toBytes());
    Varint.writeText(out, metadata.applyBase().toBytes());
    LinkField.SIMPLE.forEach(field -> writeValue(field.get(settings, metadata)));
    writeValue(metadata.fetchedTitle().isPresent());
    metadata.fetchedTitle().ifPresent(title -> out.put(title.toBytes()));
    return out.put(link.lineage().toBytes()).flip();
  }

  private void writeRule(RuleText rule) {
    writeValue(rule.target());
    Varint.write(out, rule.conditions().size());
    for (ConditionText condition : rule.conditions()) {
      writeValue(condition.type());
      writeValue(condition.name());
      writeValue(condition.value());
    }
  }

  private void writeValue(@Nullable Object value) {
    switch (value) {
      case null -> out.put(NULL);
      case Boolean flag -> out.put(flag ? TRUE : FALSE);
      case Long number -> Varint.write(out.put(NUMBER), number);
      case Instant time -> Varint.write(out.put(TIME), time.toEpochMilli());
      case List<?> items -> {
        Varint.write(out.put(LIST), items.size());
        items.forEach(this::writeValue);
      }
      default -> Varint.writeText(out.put(TEXT), ((String) value).getBytes(UTF_8));
    }
  }

  /**
   * Decodes the remaining bytes of the buffer.
   *
   * @throws IllegalArgumentException if the link has a value that this version does not know
   */
  public static Link read(ByteBuffer in) {
    long number = in.getLong();
    int version = in.getInt();
    int author = in.getInt();
    LinkKey key = LinkKey.ofStored(new DomainKey(in.getInt(), false), required(in, String.class));
    String target = required(in, String.class);
    Instant created = required(in, Instant.class);
    Instant changed = required(in, Instant.class);
    LinkSettings settings =
        LinkSettings.NONE
            .withTrashed(required(in, Boolean.class))
            .withIsUndone(required(in, Boolean.class))
            .withMovedTo(optionalText(in))
            .withPassword(optionalText(in).map(PasswordHash::new))
            .withRules(readRules(in));
    List<?> previous = required(in, List.class);
    LinkMetadata metadata =
        LinkMetadata.EMPTY
            .withPreviousCodes(previous.stream().map(String.class::cast).toList())
            .withTags(Tags.of(readList(in, () -> TagName.ofStored(required(in, String.class)))));
    metadata =
        metadata
            .withBaseline(ImportBaseline.read(readBytes(in)))
            .withApplyBase(ApplyBase.read(readBytes(in)));
    LinkContent content = new LinkContent(target, settings, metadata, author);
    for (LinkField field : LinkField.SIMPLE) {
      Object value = readValue(in);
      content = value == null ? content : field.restore(content, value);
    }
    if (required(in, Boolean.class)) {
      content =
          content.withMetadata(
              content.metadata().withFetchedTitle(Optional.of(FetchedTitle.read(in))));
    }
    return new Link(number, version, key, content, created, changed).withLineage(Lineage.read(in));
  }

  private static Rules readRules(ByteBuffer in) {
    Supplier<ConditionText> condition =
        () ->
            new ConditionText(
                required(in, String.class), (String) readValue(in), (String) readValue(in));
    List<RuleText> texts =
        readList(in, () -> new RuleText(required(in, String.class), readList(in, condition)));
    if (texts.isEmpty()) {
      return Rules.NONE;
    }
    if (RulesReader.read(texts) instanceof Rules.Valid(Rules rules)) {
      return rules;
    }
    throw new IllegalArgumentException("redirect rules from a newer version of Goto");
  }

  private static <T> List<T> readList(ByteBuffer in, Supplier<T> item) {
    return Stream.generate(item).limit(Varint.read(in)).toList();
  }

  private static Optional<String> optionalText(ByteBuffer in) {
    return Optional.ofNullable((String) readValue(in));
  }

  private static <T> T required(ByteBuffer in, Class<T> type) {
    return type.cast(Objects.requireNonNull(readValue(in)));
  }

  private static @Nullable Object readValue(ByteBuffer in) {
    return switch (in.get()) {
      case NULL -> null;
      case FALSE -> false;
      case TRUE -> true;
      case NUMBER -> Varint.read(in);
      case TIME -> Instant.ofEpochMilli(Varint.read(in));
      case TEXT -> Varint.readText(in);
      case LIST -> readList(in, () -> required(in, Object.class));
      default -> throw new IllegalArgumentException("an encoded link is damaged");
    };
  }

  private static ByteBuffer readBytes(ByteBuffer in) {
    int length = (int) Varint.read(in);
    in.position(in.position() + length);
    return in.slice(in.position() - length, length);
  }
}

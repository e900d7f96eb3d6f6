package gotourl.link.field;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.TagName;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The checksums of field values, from which a merge tells who has changed a field. They are stored
 * and exported, so neither their texts nor their positions may change.
 */
public final class Checksums {

  /** The checksum of a field with its default value. All other values have odd checksums. */
  public static final int DEFAULT = 0;

  /** A checksum that matches no value. */
  public static final int UNKNOWN = 2;

  /** The size of a field's position and checksum. */
  public static final int FIELD_BYTES = 1 + Integer.BYTES;

  /**
   * The fields that a sync merges. Their positions are stored, so only append to this list. {@code
   * STATE} stands for whether the link is in the trash.
   */
  public static final List<LinkField> FIELDS =
      List.of(
          LinkField.LONG_URL,
          LinkField.TITLE,
          LinkField.NOTE,
          LinkField.TAGS,
          LinkField.OWNER,
          LinkField.STATE,
          LinkField.ENABLED,
          LinkField.VALID_SINCE,
          LinkField.VALID_UNTIL,
          LinkField.FORWARD_QUERY,
          LinkField.REDIRECT_STATUS,
          LinkField.CACHE_SECONDS,
          LinkField.CRAWLABLE,
          LinkField.MAX_VISITS,
          LinkField.RULES,
          LinkField.PASSWORD,
          LinkField.OG_TITLE,
          LinkField.OG_DESCRIPTION,
          LinkField.OG_IMAGE,
          LinkField.EXTRA_PATH,
          LinkField.TEMPLATE,
          LinkField.PRIVATE,
          LinkField.ARCHIVED,
          LinkField.CONFIRM_VISIT,
          LinkField.EXPIRED_URL,
          LinkField.EXTERNAL_ID);

  /** The positions that {@link #write} uses. */
  private static final List<LinkField> POSITIONS =
      Stream.concat(Stream.of(LinkField.ALIASES, LinkField.IMPORTED_VISITS), FIELDS.stream())
          .toList();

  private static final String MAIN_LANGUAGE = "mainLanguage";

  private Checksums() {}

  /** Returns the checksum of each field that does not have its default. */
  public static Map<LinkField, Integer> of(LinkContent content) {
    Map<LinkField, Integer> checksums = new EnumMap<>(LinkField.class);
    for (LinkField field : LinkPatch.between(LinkContent.to(""), content).fields()) {
      checksums.put(field, of(field, content));
    }
    return checksums;
  }

  /** Returns the checksum of a value. A fetched title is no edit, so it counts as none. */
  public static int of(LinkField field, LinkContent content) {
    return field == LinkField.ALIASES
        ? ofAliases(content.metadata().aliases())
        : of(text(field, content));
  }

  /** Returns the checksum of aliases, whose order means nothing. */
  public static int ofAliases(List<String> aliases) {
    return of(String.join(" ", aliases.stream().sorted().toList()));
  }

  /** Returns the value as a text that is empty for the default. */
  private static String text(LinkField field, LinkContent content) {
    LinkSettings settings = content.settings();
    LinkMetadata metadata = content.metadata();
    return switch (field) {
      case LONG_URL -> content.target();
      case TITLE -> metadata.fetchedTitle().isEmpty() ? metadata.title() : "";
      case TAGS -> {
        List<TagName> tags = metadata.tags().names();
        String[] names = new String[tags.size()];
        Arrays.setAll(names, i -> tags.get(i).folded());
        Arrays.sort(names);
        yield String.join(",", names);
      }
      case STATE -> settings.trashed() ? "true" : "";
      case RULES -> settings.rules().isEmpty() ? "" : text(settings.rules().texts(), MAIN_LANGUAGE);
      case PASSWORD -> settings.password().map(PasswordHash::text).orElse("");
      default -> {
        Object value = field.getUnlessDefault(settings, metadata);
        yield value instanceof Instant time
            ? Long.toString(time.toEpochMilli())
            : Objects.toString(value, "");
      }
    };
  }

  /** Returns the checksum of rules, with this name for the type {@code mainLanguage}. */
  public static int ofRules(List<RuleText> rules, String mainLanguage) {
    return of(text(rules, mainLanguage));
  }

  private static String text(List<RuleText> rules, String mainLanguage) {
    StringBuilder text = new StringBuilder();
    for (RuleText rule : rules) {
      text.append(rule.target());
      for (ConditionText each : rule.conditions()) {
        String type = each.type().equals(MAIN_LANGUAGE) ? mainLanguage : each.type();
        text.append(' ').append(String.join(" ", type, each.name(), each.value()));
      }
      text.append('\n');
    }
    return text.toString();
  }

  public static int of(String text) {
    if (text.isEmpty()) {
      return DEFAULT;
    }
    CRC32C checksum = new CRC32C();
    checksum.update(text.getBytes(UTF_8));
    return (int) checksum.getValue() | 1;
  }

  /** Writes the position and the checksum of each field. */
  public static void write(Map<LinkField, Integer> checksums, ByteBuffer out) {
    checksums.forEach(
        (field, checksum) -> out.put((byte) POSITIONS.indexOf(field)).putInt(checksum));
  }

  /** Reads the remaining bytes, and skips the fields that a newer version has added. */
  public static Map<LinkField, Integer> read(ByteBuffer in) {
    Map<LinkField, Integer> checksums = new EnumMap<>(LinkField.class);
    while (in.remaining() >= FIELD_BYTES) {
      int position = Byte.toUnsignedInt(in.get());
      int checksum = in.getInt();
      if (position < POSITIONS.size()) {
        checksums.put(POSITIONS.get(position), checksum);
      }
    }
    return checksums;
  }
}

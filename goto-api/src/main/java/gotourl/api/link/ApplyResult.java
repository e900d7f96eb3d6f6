package gotourl.api.link;

import static gotourl.json.JsonType.ANY;
import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;

import gotourl.json.JsonObject;
import gotourl.json.JsonReader;
import gotourl.json.JsonType;
import gotourl.link.LinkState;
import gotourl.link.PasswordHash;
import gotourl.link.ShortUrls;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.apply.ApplyPlan.Difference;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.rule.Rules;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a row of {@code goto apply} does to its link.
 *
 * @param saves whether the row writes anything, which may be only the link's base
 * @param clicks the clicks of a link that goes to the trash
 */
record ApplyResult(
    List<Value> changes,
    List<Value> kept,
    List<Value> conflicts,
    boolean saves,
    boolean isValidated,
    boolean hasComparedPassword,
    boolean isDeleted,
    @Nullable Long clicks) {

  /** The JSON values of a field, and the change that has given the link its value. */
  record Value(String field, @Nullable Object link, @Nullable Object file, @Nullable Change by) {}

  record Change(String author, Instant time) {}

  /** The result of an entry whose link stays permanently deleted. */
  static final ApplyResult DELETED =
      new ApplyResult(List.of(), List.of(), List.of(), false, true, true, true, null);

  private static final String HIDDEN = "(hidden)";

  static final JsonObject<Value> DIFFERENCE =
      new JsonObject<Value>()
          .field("field", TEXT, Value::field)
          .doc("The name of a link field, or binned for being in the trash.")
          .field("link", ANY, Value::link)
          .field("file", ANY, Value::file)
          .includeOptional(
              new JsonObject<Change>()
                  .field("changedBy", TEXT, Change::author)
                  .doc(
                      "Who has set the link's value. The first 100 conflicts of a request have it, if the link's history shows it.")
                  .field("changedAt", TIME, Change::time),
              Value::by)
          .named(
              "ApplyDifference",
              "A field whose values in the link and the file differ. Passwords are hidden.");

  private static final JsonType<List<Value>> VALUES = DIFFERENCE.list();

  static final JsonObject<ApplyResult> JSON =
      new JsonObject<ApplyResult>()
          .optional("changes", VALUES, result -> unlessEmpty(result.changes))
          .doc("The fields that get the file's value.")
          .optional("kept", VALUES, result -> unlessEmpty(result.kept))
          .doc("The fields that were changed only on the server, and keep their values.")
          .optional("conflicts", VALUES, result -> unlessEmpty(result.conflicts))
          .doc("The fields that were changed on both sides. A row with a conflict saves nothing.")
          .optional("saves", FLAG, result -> result.saves ? true : null)
          .doc("True if the row saves anything, even if it only records what the file says.")
          .optional("validated", FLAG, result -> result.isValidated ? null : false)
          .doc("False if the caller lacks the scope for the changes, so that they were not tried.")
          .optional("passwordCompared", FLAG, result -> result.hasComparedPassword ? null : false)
          .doc(
              "False if the entry's password was ignored, because the caller cannot change the link.")
          .optional("deleted", FLAG, result -> result.isDeleted ? true : null)
          .doc(
              "True if someone has deleted the link while the file listed it. A plan reports this for a link that the file now lacks, and for a new entry, which it does not create.")
          .optional("clicks", COUNT, ApplyResult::clicks)
          .doc("The clicks of a link that would go to the trash.");

  private static @Nullable List<Value> unlessEmpty(List<Value> values) {
    return values.isEmpty() ? null : values;
  }

  static List<Value> values(List<Difference> differences, ShortUrls urls) {
    return differences.stream().flatMap(each -> values(each, null, urls)).toList();
  }

  /** Returns one value, except for a short URL, whose code and domain can both differ. */
  static Stream<Value> values(Difference difference, @Nullable Change by, ShortUrls urls) {
    LinkField field = difference.field();
    if (difference.link() instanceof LinkKey link && difference.file() instanceof LinkKey file) {
      return Stream.of(
              new Value(field.label(), link.code(), file.code(), by),
              new Value(LinkField.DOMAIN.label(), urls.domainName(link), urls.domainName(file), by))
          .filter(value -> !Objects.equals(value.link, value.file));
    }
    String name = field == LinkField.STATE ? LinkState.BINNED.label() : field.label();
    return Stream.of(new Value(name, json(difference.link()), json(difference.file()), by));
  }

  private static @Nullable Object json(@Nullable Object value) {
    return switch (value) {
      case PasswordHash _ -> HIDDEN;
      case Tags tags -> tags.names().stream().map(TagName::text).toList();
      case Rules rules -> JsonReader.read(RuleJson.RULES.toText(rules));
      case LinkKey key -> key.code();
      case null, default -> value;
    };
  }
}

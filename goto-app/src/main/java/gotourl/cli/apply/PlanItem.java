package gotourl.cli.apply;

import gotourl.cli.apply.PlanRequests.Member;
import gotourl.cli.apply.PlanRequests.Step;
import gotourl.cli.apply.PlanRow.Create;
import gotourl.cli.apply.PlanRow.Release;
import gotourl.cli.apply.PlanRow.Unlisted;
import gotourl.cli.apply.PlanRow.Update;
import gotourl.cli.apply.TaggedLinks.Stored;
import gotourl.json.JsonTree;
import gotourl.link.LinkState;
import gotourl.link.field.LinkField;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A change or a kept link, as it is printed.
 *
 * @param values for {@link #KEEP}, the link's value is the old one, and the file's is the new one
 */
record PlanItem(String action, FullCode code, List<Value> values) {

  /** The JSON values of a field, with passwords hidden. */
  record Value(String field, @Nullable Object before, @Nullable Object after) {}

  static final String KEEP = "keep";
  static final String TRASH = "trash";
  static final String BINNED = LinkState.BINNED.label();
  private static final String DELETED = "deleted";
  private static final String CREATE = "create";

  /** Returns what the step changes. An ID that moves is shown with the entries that have it. */
  static Optional<PlanItem> change(Step step, Predicate<Stored> isListed) {
    if (!step.has(Member.CHANGES)) {
      return Optional.empty();
    }
    Map<String, @Nullable Object> result = step.result();
    List<Value> values = values(result.get("changes"));
    FullCode code = step.row().code();
    return switch (step.row()) {
      case Create _ -> Optional.of(new PlanItem(CREATE, code, values));
      case Update(Stored link, _) -> Optional.of(update(link, values));
      case Release(_, Optional<FullCode> released, _) when released.isPresent() ->
          Optional.of(
              new PlanItem(
                  "release", released.get(), List.of(new Value("movedTo", code.toString(), null))));
      case Release(Stored link, _, _) ->
          Optional.of(new PlanItem("update", code, values)).filter(_ -> !isListed.test(link));
      case Unlisted(Stored link) -> Optional.of(trash(link, JsonTree.count(result, "clicks")));
    };
  }

  static Optional<PlanItem> kept(Step step) {
    FullCode code = step.row().code();
    if (step.row() instanceof Create && step.has(Member.DELETED)) {
      return Optional.of(new PlanItem(KEEP, code, List.of(new Value(DELETED, true, false))));
    }
    return step.has(Member.KEPT)
        ? Optional.of(new PlanItem(KEEP, code, values(step.result().get("kept"))))
        : Optional.empty();
  }

  private static List<Value> values(@Nullable Object differences) {
    return JsonTree.objects(differences).stream()
        .map(each -> new Value(JsonTree.text(each, "field"), each.get("link"), each.get("file")))
        .toList();
  }

  /** Also shows what protects a link that looks new in the file. */
  private static PlanItem update(Stored link, List<Value> changes) {
    List<String> fields = changes.stream().map(Value::field).toList();
    List<Value> values = new ArrayList<>(changes);
    values.removeIf(value -> value.field.equals(BINNED));
    if (!Collections.disjoint(fields, List.of(BINNED, "shortCode", "domain"))) {
      link.protection()
          .ifPresent(protection -> {
            if (protection.hasPassword() && !fields.contains("password")) {
              values.add(new Value("hasPassword", true, true));
            }
            if (protection.isPrivate() && !fields.contains("private")) {
              values.add(new Value("private", true, true));
            }
          });
    }
    return new PlanItem(fields.contains(BINNED) ? "restore" : "update", link.code(), values);
  }

  /** Shows whether the link is in use, and which other codes stop redirecting. */
  private static PlanItem trash(Stored link, long clicks) {
    List<Value> values =
        Stream.of(
                new Value("clicks", clicks, null),
                new Value(
                    "aliases", link.aliases().stream().map(FullCode::toString).toList(), null),
                new Value(
                    "formerCodes",
                    link.previousCodes().stream().map(FullCode::toString).toList(),
                    null))
            .filter(value -> !List.of(0L, List.of()).contains(value.before))
            .toList();
    return new PlanItem(TRASH, link.code(), values);
  }

  /** Returns the text that the change gives a field, if it changes that field. */
  Optional<String> newValue(LinkField field) {
    return values.stream()
        .filter(value -> value.field.equals(field.label()))
        .map(value -> JsonTree.display(value.after))
        .findFirst();
  }

  List<String> lines() {
    return Stream.concat(
            Stream.of(action + " " + code), values.stream().map(value -> "  " + line(value)))
        .toList();
  }

  private String line(Value value) {
    String before = JsonTree.write(value.before);
    String after = JsonTree.write(value.after);
    if (value.field.equals(DELETED)) {
      return "it was permanently deleted; remove its entry, or pass -overwrite";
    }
    if (value.field.equals(BINNED)) {
      return Boolean.TRUE.equals(value.before)
          ? "it is in the trash, but the file lists it"
          : "it has the tag, but the file lacks it";
    }
    return value.field
        + ": "
        + switch (action) {
          case CREATE -> after;
          case TRASH -> before;
          case KEEP -> before + ", but the file has " + after;
          default -> before + " -> " + after;
        };
  }

  String json() {
    Map<String, @Nullable Object> before = new LinkedHashMap<>();
    Map<String, @Nullable Object> after = new LinkedHashMap<>();
    for (Value value : values) {
      before.put(value.field, value.before);
      after.put(value.field, value.after);
    }
    Map<String, @Nullable Object> json = new LinkedHashMap<>(Map.of("action", action));
    json.putAll(code.row());
    json.put(action.equals(KEEP) ? "link" : "old", before);
    json.put(action.equals(KEEP) ? "file" : "new", after);
    return JsonTree.write(json);
  }
}

package gotourl.cli.apply;

import static java.util.stream.Collectors.joining;

import gotourl.cli.apply.PlanRow.Release;
import gotourl.cli.apply.PlanRow.Unlisted;
import gotourl.cli.apply.PlanRow.Update;
import gotourl.cli.client.ApiClient;
import gotourl.cli.client.ErrorMapper;
import gotourl.console.CommandException;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.link.TagName;
import gotourl.link.field.LinkField;
import gotourl.transfer.model.QuotedText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Sends rows to the API, to plan or to save them, and reports their problems and conflicts. */
record PlanRequests(ApiClient api, TagName tag, boolean overwrites, LineErrors errors) {
  private static final int BATCH_ROWS = 1_000;

  /** The members of a result. Each is present only if there is something to say. */
  enum Member {
    CHANGES("changes"),
    KEPT("kept"),
    SAVES("saves"),
    NOT_VALIDATED("validated"),
    PASSWORD_NOT_COMPARED("passwordCompared"),
    DELETED("deleted");

    private final String label;

    Member(String label) {
      this.label = label;
    }

    static Set<Member> of(Map<String, @Nullable Object> result) {
      Set<Member> members = EnumSet.allOf(Member.class);
      members.removeIf(member -> !result.containsKey(member.label));
      return members;
    }
  }

  /** A row with its result, which stays JSON because a plan can have 100,000 of them. */
  @SuppressWarnings("ArrayRecordComponent") // Steps are never compared.
  record Step(PlanRow row, byte[] json, Set<Member> members) {
    boolean has(Member member) {
      return members.contains(member);
    }

    Map<String, @Nullable Object> result() {
      return JsonReader.object(new String(json, StandardCharsets.UTF_8)).orElseThrow();
    }
  }

  /** Returns the rows that have anything to save or to report. */
  List<Step> plan(List<PlanRow> rows, Consumer<String> warnings) throws CommandException {
    List<Step> steps = new ArrayList<>();
    send(
        "apply-plan",
        rows,
        (step, result) -> {
          for (var warning : JsonTree.objects(result.get("warnings"))) {
            warnings.accept(step.row.place("").before(JsonTree.text(warning, "message")));
          }
          if (!step.members.isEmpty()) {
            steps.add(step);
          }
        });
    return steps;
  }

  void save(List<PlanRow> rows) throws CommandException {
    send("apply", rows, (_, _) -> {});
  }

  private void send(
      String route, List<PlanRow> rows, BiConsumer<Step, Map<String, @Nullable Object>> succeeded)
      throws CommandException {
    String path = route + "?tag=" + ApiClient.segment(tag.text()) + "&overwrite=" + overwrites;
    for (List<PlanRow> batch : rows.stream().gather(Gatherers.windowFixed(BATCH_ROWS)).toList()) {
      String body = batch.stream().map(row -> row.json() + "\n").collect(joining());
      Iterator<String> lines = api.postRows(path, body).text().lines().iterator();
      for (int i = 0; i < batch.size(); i++) {
        PlanRow row = batch.get(i);
        String line = lines.hasNext() ? lines.next() : "";
        Map<String, @Nullable Object> result = JsonReader.object(line).orElse(Map.of());
        if (JsonTree.count(result, "row") != i + 1) {
          throw CommandException.temporary(
              "the server's response is incomplete; run the command again");
        }
        if (result.get("problem") instanceof Map<?, ?> problem) {
          reportProblem(row, JsonTree.members(problem));
        } else if (result.containsKey("conflicts")) {
          JsonTree.objects(result.get("conflicts")).forEach(each -> reportConflict(row, each));
        } else {
          succeeded.accept(
              new Step(row, line.getBytes(StandardCharsets.UTF_8), Member.of(result)), result);
        }
      }
    }
  }

  private void reportProblem(PlanRow row, Map<String, @Nullable Object> problem)
      throws CommandException {
    long status = JsonTree.count(problem, "status");
    if (status == 412) {
      throw CommandException.temporary(
          row.code() + " has changed in the meantime; run the command again");
    }
    String message = row.code() + ": " + ErrorMapper.message(problem);
    if (status == 429 || status >= 500) {
      throw CommandException.temporary(row.place("").before(message));
    }
    if (status == 409 && row instanceof PlanRow.Create) {
      message += " If that link belongs to this entry, give it the tag.";
    }
    List<Map<String, @Nullable Object>> fields = JsonTree.objects(problem.get("errors"));
    if (fields.size() > 1) {
      for (Map<String, @Nullable Object> error : fields) {
        String field = JsonTree.text(error, "field");
        errors.add(
            row.place(field), row.code() + ": " + field + " " + JsonTree.text(error, "reason"));
      }
    } else {
      errors.add(
          row.place(fields.isEmpty() ? "" : JsonTree.text(fields.getFirst(), "field")), message);
    }
  }

  private void reportConflict(PlanRow row, Map<String, @Nullable Object> conflict) {
    String field = JsonTree.text(conflict, "field");
    String by =
        conflict.containsKey("changedBy")
            ? " (by %s at %s)"
                .formatted(
                    QuotedText.escaped(JsonTree.text(conflict, "changedBy")),
                    JsonTree.text(conflict, "changedAt"))
            : "";
    String text =
        field.equals(PlanItem.BINNED)
            ? "the link was moved to the trash%s, but the file changes it; restore it or remove its entry"
                .formatted(by)
            : "%s is %s in Goto%s, but %s"
                .formatted(
                    field,
                    JsonTree.write(conflict.get("link")),
                    by,
                    fileSide(row, field, conflict.get("file")));
    errors.add(row.place(field), row.code() + ": " + text + ", or pass -overwrite");
  }

  /** Returns what the file says in a conflict, and how to make it agree with Goto. */
  private static String fileSide(PlanRow row, String field, @Nullable Object value) {
    return switch (row) {
      case Release(_, Optional<FullCode> released, _) ->
          "the file gives %s to another link; leave it with this one"
              .formatted(released.map(code -> QuotedText.code(code.code())).orElse("it"));
      case Unlisted _ ->
          "the file has no entry with the link's code; give it one with that value, or delete the link in Goto";
      case Update _ when field.equals(LinkField.PASSWORD.label()) ->
          "the file has another one; remove it from the file";
      default -> JsonTree.write(value) + " in the file; copy Goto's value into the file";
    };
  }
}

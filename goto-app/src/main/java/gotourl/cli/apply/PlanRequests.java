package gotourl.cli.apply;

import static gotourl.cli.apply.PlannedChange.only;
import static gotourl.link.field.LinkField.ALIASES;
import static gotourl.link.field.LinkField.EXTERNAL_ID;
import static gotourl.link.field.LinkField.LONG_URL;
import static gotourl.link.field.LinkField.PASSWORD;
import static gotourl.link.field.LinkField.SHORT_CODE;
import static gotourl.link.field.LinkField.TAGS;
import static gotourl.link.field.LinkField.TITLE;
import static gotourl.link.field.LinkField.VALID_SINCE;
import static gotourl.link.field.LinkField.VALID_UNTIL;
import static gotourl.link.field.LinkField.VERSION;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import gotourl.cli.apply.PlannedChange.ClearExternalId;
import gotourl.cli.apply.PlannedChange.Create;
import gotourl.cli.apply.PlannedChange.Release;
import gotourl.cli.apply.PlannedChange.SendPassword;
import gotourl.cli.apply.PlannedChange.Trash;
import gotourl.cli.apply.PlannedChange.Update;
import gotourl.cli.apply.TaggedLinks.Stored;
import gotourl.cli.client.ApiClient;
import gotourl.cli.client.ErrorMapper;
import gotourl.cli.client.HttpReply;
import gotourl.console.CommandException;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.link.field.LinkField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends the changes of a plan to the API, as dry runs or to save them. */
record PlanRequests(ApiClient api, TaggedLinks server, List<PlannedChange> changes) {
  private static final String LINKS = "links";
  private static final String CHANGES = "changes";
  private static final String NEW_CODE = "newShortCode";
  private static final int BATCH_ROWS = 1_000;

  /** A row of a bulk request. Its entry is null if the link is not in the file. */
  private record Row(
      FullCode code, LinkListFile.@Nullable Entry entry, Map<String, @Nullable Object> json) {
    Row(FullCode code, LinkListFile.@Nullable Entry entry) {
      this(code, entry, code.row());
    }

    Row with(String name, @Nullable Object value) {
      json.put(name, value);
      return this;
    }

    Row with(Map<LinkField, @Nullable Object> fields) {
      fields.forEach((field, value) -> json.put(field.label(), value));
      return this;
    }

    /** Returns the line of a field, which may be a path such as {@code rules[0].longUrl}. */
    int line(String path) {
      return entry == null
          ? LineErrors.NO_LINE
          : LinkListFile.field(path.split("[.\\[]", 2)[0]).map(entry::line).orElse(entry.line());
    }
  }

  /** Lets the server validate every change without saving it. */
  void validate(LineErrors errors, Consumer<String> warnings) throws CommandException {
    List<Row> creations = new ArrayList<>();
    List<Row> edits = new ArrayList<>();
    for (PlannedChange change : changes) {
      switch (change) {
        case Create create -> creations.add(withoutHeldCodes(creation(create), SHORT_CODE.label()));
        // An empty edit shows whether the caller may change the link.
        case Release release -> edits.add(new Row(release.link().code(), null));
        case Trash(Stored link) -> edits.add(new Row(link.code(), null));
        case ClearExternalId _ -> {} // The link also has an Update or a Trash.
        case SendPassword _ -> {} // The planner has checked its length.
        case Update update when update.link().isInTrash() -> {
          edits.add(new Row(update.link().code(), update.wanted().entry()));
          if (!update.fields().isEmpty() || update.renames()) {
            creations.add(withoutHeldCodes(asCreation(update), SHORT_CODE.label()));
          }
        }
        case Update update -> {
          edits.add(withoutHeldCodes(edit(update), NEW_CODE));
          if (update.renames()) {
            edits.add(withoutHeldCodes(rename(update), NEW_CODE));
          }
        }
      }
    }
    omitFreedIds(Stream.concat(creations.stream(), edits.stream()));
    send(LINKS + "?dryRun=true", creations, errors, warnings);
    send(CHANGES + "?dryRun=true", edits, errors, warnings);
  }

  /** Leaves out the external IDs that the plan clears before their use. */
  private void omitFreedIds(Stream<Row> rows) {
    Set<FullCode> holders =
        only(ClearExternalId.class, changes).stream()
            .map(clear -> clear.link().code())
            .collect(toSet());
    rows.forEach(row ->
        server
            .withExternalId(row.code.domain(), row.json.get(EXTERNAL_ID.label()))
            .filter(holder -> holders.contains(holder.code()))
            .ifPresent(_ -> row.json.remove(EXTERNAL_ID.label())));
  }

  /** Leaves out the new codes that a tagged link has now. The plan frees them before their use. */
  private Row withoutHeldCodes(Row row, String codeField) {
    if (isHeld(row, row.json.get(codeField))) {
      row.json.remove(codeField);
    }
    return row.json.get(ALIASES.label()) instanceof List<?> aliases
        ? row.with(ALIASES.label(), aliases.stream().filter(code -> !isHeld(row, code)).toList())
        : row;
  }

  private boolean isHeld(Row row, @Nullable Object code) {
    return code instanceof String text && server.hasCode(new FullCode(row.code.domain(), text));
  }

  /** Returns a new link with the changed fields, because a link in the trash refuses any edit. */
  private static Row asCreation(Update update) {
    WantedLink wanted = update.wanted();
    Row row = new Row(wanted.code(), wanted.entry()).with(update.fields());
    Stream.of(LONG_URL, TAGS, VALID_SINCE, VALID_UNTIL)
        .forEach(field -> row.json.put(field.label(), wanted.values().get(field)));
    return row;
  }

  private static Row creation(Create create) {
    WantedLink wanted = create.wanted();
    Row row = new Row(wanted.code(), wanted.entry()).with(wanted.values()).with(create.fields());
    row.json.values().removeIf(value -> value == null);
    return row;
  }

  private static Row edit(Update update) {
    Row row = new Row(update.link().code(), update.wanted().entry()).with(update.fields());
    // The title may be a fetched one, which would follow a new target unless it is sent.
    Object title = update.wanted().values().get(TITLE);
    return title != null && update.fields().containsKey(LONG_URL)
        ? row.with(TITLE.label(), title)
        : row;
  }

  private static Row rename(Update update) {
    return new Row(update.link().code(), update.wanted().entry())
        .with(NEW_CODE, update.wanted().code().code());
  }

  /**
   * Saves the changes. Links go to the trash last, so an interrupted run removes nothing early. A
   * link is edited before it is renamed, so that the aliases that it loses make room.
   */
  void save() throws CommandException {
    List<Update> updates = only(Update.class, changes);
    List<Row> edits = new ArrayList<>();
    for (Update update : updates) {
      for (Stored code :
          Stream.concat(Stream.of(update.link()), update.enabled().stream()).toList()) {
        if (code.isInTrash()) {
          var _ = api.post(code.code().path("/restore"), "");
        }
      }
      if (!update.fields().isEmpty()) {
        edits.add(edit(update));
      }
      update
          .enabled()
          .forEach(alias -> edits.add(new Row(alias.code(), null).with("enabled", true)));
    }
    for (Release release : only(Release.class, changes)) {
      release(release.code());
    }
    save(
        CHANGES,
        only(ClearExternalId.class, changes).stream()
            .map(clear -> new Row(clear.link().code(), null).with(EXTERNAL_ID.label(), null)));
    save(CHANGES, edits.stream());
    save(CHANGES, updates.stream().filter(Update::renames).map(PlanRequests::rename));
    save(LINKS, only(Create.class, changes).stream().map(PlanRequests::creation));
    save(
        CHANGES,
        only(Trash.class, changes).stream()
            .map(trash -> new Row(trash.link().code(), null).with("remove", "bin")));
  }

  /**
   * Sends the passwords that the plan could not compare, and returns the links that had another
   * one.
   */
  List<FullCode> savePasswords() throws CommandException {
    List<FullCode> changed = new ArrayList<>();
    for (SendPassword each : only(SendPassword.class, changes)) {
      String path = each.wanted().code().path("");
      HttpReply before = api.get(path);
      Map<String, @Nullable Object> edit = new HashMap<>();
      edit.put(PASSWORD.label(), each.wanted().values().get(PASSWORD));
      HttpReply after = api.patch(path, edit, "*");
      if (JsonTree.count(after.object(), VERSION.label())
          != JsonTree.count(before.object(), VERSION.label())) {
        changed.add(each.wanted().code());
      }
    }
    return changed;
  }

  /** Deletes an alias or previous code, but never a link that has got the code in the meantime. */
  private void release(FullCode code) throws CommandException {
    HttpReply reply = api.get(code.path(""));
    if (reply.object().get(LinkField.MOVED_TO.label()) == null) {
      throw CommandException.temporary(
          code + " has changed in the meantime; run the command again");
    }
    var _ = api.delete(code.path("") + "&release=true", reply.header("ETag"));
  }

  private void save(String path, Stream<Row> rows) throws CommandException {
    LineErrors errors = new LineErrors();
    send(path, rows.toList(), errors, _ -> {}); // The dry run has printed the warnings.
    errors.throwIfAny("the file was applied only in part, and the next run completes it");
  }

  private void send(String path, List<Row> rows, LineErrors errors, Consumer<String> warnings)
      throws CommandException {
    for (List<Row> batch : rows.stream().gather(Gatherers.windowFixed(BATCH_ROWS)).toList()) {
      String body = batch.stream().map(row -> JsonTree.write(row.json) + "\n").collect(joining());
      List<String> lines = api.postRows(path, body).text().lines().toList();
      for (int i = 0; i < batch.size(); i++) {
        Row row = batch.get(i);
        Map<String, @Nullable Object> result =
            JsonReader.object(i < lines.size() ? lines.get(i) : "").orElse(Map.of());
        if (JsonTree.count(result, "row") != i + 1) {
          throw CommandException.temporary(
              "the server's response is incomplete; run the command again");
        }
        if (result.get("problem") instanceof Map<?, ?> problem) {
          report(row, JsonTree.members(problem), errors);
        }
        for (var warning : JsonTree.objects(result.get("warnings"))) {
          warnings.accept(LineErrors.format(row.line(""), JsonTree.text(warning, "message")));
        }
      }
    }
  }

  private void report(Row row, Map<String, @Nullable Object> problem, LineErrors errors)
      throws CommandException {
    long status = JsonTree.count(problem, "status");
    String message = row.code + ": " + ErrorMapper.message(problem);
    if (status == 429 || status >= 500) {
      throw CommandException.temporary(LineErrors.format(row.line(""), message));
    }
    List<Map<String, @Nullable Object>> fields = JsonTree.objects(problem.get("errors"));
    if (fields.size() > 1) {
      for (Map<String, @Nullable Object> error : fields) {
        String field = JsonTree.text(error, "field");
        errors.add(row.line(field), row.code + ": " + field + " " + JsonTree.text(error, "reason"));
      }
    } else {
      errors.add(
          row.line(fields.isEmpty() ? "" : JsonTree.text(fields.getFirst(), "field")), message);
    }
  }
}

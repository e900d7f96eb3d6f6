package gotourl.cli.apply;

import static gotourl.cli.apply.PlannedChange.only;
import static gotourl.link.field.LinkField.EXTERNAL_ID;
import static gotourl.link.field.LinkField.HAS_PASSWORD;
import static gotourl.link.field.LinkField.PASSWORD;
import static gotourl.link.field.LinkField.PRIVATE;
import static gotourl.link.field.LinkField.SHORT_CODE;

import gotourl.cli.apply.PlannedChange.ClearExternalId;
import gotourl.cli.apply.PlannedChange.Create;
import gotourl.cli.apply.PlannedChange.Release;
import gotourl.cli.apply.PlannedChange.SendPassword;
import gotourl.cli.apply.PlannedChange.Trash;
import gotourl.cli.apply.PlannedChange.Update;
import gotourl.cli.apply.TaggedLinks.Stored;
import gotourl.cli.client.ApiClient;
import gotourl.console.CommandException;
import gotourl.link.TagName;
import gotourl.link.field.LinkField;
import gotourl.text.Plural;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The changes that sync the tagged links with a file. The server has validated them. */
final class ApplyPlan {
  /** A change as it is printed. */
  record Item(String action, String link, Map<String, @Nullable Object> code, List<Value> values) {}

  /** The old and new JSON values of a field, with passwords hidden. */
  record Value(String field, @Nullable Object before, @Nullable Object after) {}

  private static final String HIDDEN = "(hidden)";

  private final PlanRequests requests;
  private final boolean isFileEmpty;

  private ApplyPlan(PlanRequests requests, boolean isFileEmpty) {
    this.requests = requests;
    this.isFileEmpty = isFileEmpty;
  }

  /** Returns the names of the fields that a file can have. */
  static List<String> fieldNames() {
    return LinkListFile.FIELDS.stream().map(LinkField::label).toList();
  }

  /** Compares the file with the server, and changes nothing. Throws if the file has any error. */
  static ApplyPlan of(ApiClient api, Path file, TagName tag, Consumer<String> warnings)
      throws CommandException {
    LineErrors errors = new LineErrors();
    List<LinkListFile.Entry> entries = LinkListFile.read(file, errors);
    TaggedLinks server = TaggedLinks.read(api, tag);
    PlanRequests requests =
        new PlanRequests(api, server, ApplyPlanner.plan(entries, server, errors));
    requests.validate(errors, warnings);
    errors.throwIfAny("nothing was changed");
    return new ApplyPlan(requests, entries.isEmpty());
  }

  /** Returns why the plan looks like an accident, such as a truncated or wrong file. */
  Optional<String> massRemoval() {
    long links = requests.server().all().stream().filter(link -> !link.isInTrash()).count();
    int removed = only(Trash.class, requests.changes()).size();
    if (isFileEmpty) {
      return Optional.of("the file has no links");
    }
    return 2L * removed > links
        ? Optional.of(
            "the file would move %d of %s to the trash"
                .formatted(removed, Plural.of(links, "link")))
        : Optional.empty();
  }

  /** Applies the plan, and returns the changes of passwords, which it could not foresee. */
  List<Item> save() throws CommandException {
    requests.save();
    return requests.savePasswords().stream()
        .map(code -> item("update", code, List.of(new Value(PASSWORD.label(), HIDDEN, HIDDEN))))
        .toList();
  }

  List<Item> items() {
    return requests.changes().stream().flatMap(ApplyPlan::items).toList();
  }

  private static Stream<Item> items(PlannedChange change) {
    return switch (change) {
      case Create(WantedLink wanted, var fields) ->
          Stream.of(item("create", wanted.code(), values(null, fields)));
      case Release(FullCode code, Stored link) ->
          Stream.of(
              item("release", code, List.of(new Value("movedTo", link.code().toString(), null))));
      case ClearExternalId(Stored link, boolean isLeaving) -> {
        Value cleared = new Value(EXTERNAL_ID.label(), link.get(EXTERNAL_ID), null);
        yield isLeaving ? Stream.of(item("update", link.code(), List.of(cleared))) : Stream.empty();
      }
      case SendPassword _ -> Stream.empty();
      case Trash(Stored link) -> Stream.of(item("trash", link.code(), List.of()));
      case Update update -> {
        Stored link = update.link();
        Map<LinkField, @Nullable Object> fields = new LinkedHashMap<>();
        if (update.renames()) {
          fields.put(SHORT_CODE, update.wanted().code().code());
        }
        fields.putAll(update.fields());
        yield Stream.concat(
            Stream.of(
                    item(
                        link.isInTrash() ? "restore" : "update",
                        link.code(),
                        Stream.concat(values(link, fields).stream(), keptProtections(update))
                            .toList()))
                .filter(_ -> link.isInTrash() || !fields.isEmpty()),
            update.enabled().stream().map(alias -> item("restore", alias.code(), List.of())));
      }
    };
  }

  /** Shows what protects a link that looks new in the file, although its entry does not say so. */
  private static Stream<Value> keptProtections(Update update) {
    return Stream.of(Map.entry(PASSWORD, HAS_PASSWORD), Map.entry(PRIVATE, PRIVATE))
        .filter(_ -> update.link().isInTrash() || update.renames())
        .filter(pair -> !update.wanted().values().containsKey(pair.getKey()))
        .filter(pair -> Boolean.TRUE.equals(update.link().get(pair.getValue())))
        .map(pair -> new Value(pair.getValue().label(), true, true));
  }

  private static Item item(String action, FullCode code, List<Value> values) {
    return new Item(action, code.toString(), code.row(), values);
  }

  private static List<Value> values(
      @Nullable Stored link, Map<LinkField, @Nullable Object> fields) {
    List<Value> values = new ArrayList<>();
    fields.forEach((field, value) -> {
      if (field == PASSWORD) {
        boolean hadOne = link != null && Boolean.TRUE.equals(link.get(HAS_PASSWORD));
        values.add(new Value(field.label(), hadOne ? HIDDEN : null, value == null ? null : HIDDEN));
      } else {
        Object before = link == null ? null : orDefault(field, link.get(field));
        values.add(new Value(field.label(), before, orDefault(field, value)));
      }
    });
    return values;
  }

  private static @Nullable Object orDefault(LinkField field, @Nullable Object value) {
    return value == null ? field.defaultValue() : value;
  }
}

package gotourl.cli.apply;

import gotourl.cli.apply.ApplyPlan.Item;
import gotourl.cli.apply.ApplyPlan.Value;
import gotourl.cli.client.ApiClient;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.TagName;
import gotourl.text.Plural;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code goto apply}: syncs the links that have a tag with a file. */
public final class ApplyCommand extends RemoteCommand {
  private static final CommandOption TAG =
      new CommandOption("tag", "NAME", "the tag of the links that the file manages (required)");
  private static final CommandOption DRY_RUN =
      CommandOption.flag("dry-run", "print the plan, and change nothing");
  private static final CommandOption CHECK =
      CommandOption.flag("check", "like -dry-run, but exit with 1 if the plan has changes");
  private static final CommandOption FORCE =
      CommandOption.flag(
          "force", "accept an empty file, or one that removes more than half of the links");
  private static final CommandOption INIT =
      CommandOption.flag("init", "create FILE from the links that have the tag now");

  @Override
  public CommandInfo info() {
    return clientInfo(
        "apply FILE",
        "Syncs the links that have a tag with a YAML or JSON file.",
        "FILE is a list of links, which is read as JSON if its name ends with .json. A link that "
            + "has left the file goes to the trash, and links without the tag are never changed. "
            + "If the file has an error, nothing is changed. See docs/use/links-in-git.md.",
        "The fields are " + String.join(", ", ApplyPlan.fieldNames()) + ".");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return List.of(TAG, DRY_RUN, CHECK, FORCE, INIT);
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Path file = CommandInput.path(input.first());
    TagName tag = tag(input);
    boolean isDryRun = input.isOn(DRY_RUN) || input.isOn(CHECK);
    if (input.isOn(INIT)) {
      if (isDryRun || input.isOn(FORCE)) {
        throw CommandException.usageError("-init cannot be used with -dry-run, -check or -force");
      }
      int links = LinkListWriter.write(api, file, tag);
      results.print(
          Map.of("file", file.toString(), "links", links),
          "wrote " + Plural.of(links, "link") + " to " + file);
      return;
    }
    ApplyPlan plan = ApplyPlan.of(api, file, tag, results.terminal()::printError);
    List<Item> items = new ArrayList<>(plan.items());
    print(items, results);
    Optional<String> removal = plan.massRemoval();
    if (removal.isPresent() && !input.isOn(FORCE)) {
      throw new CommandException(removal.get() + "; if you intend that, add -force");
    }
    if (!isDryRun) {
      List<Item> passwords = plan.save();
      print(passwords, results);
      items.addAll(passwords);
    }
    results.print(
        Map.of("dryRun", isDryRun, "changes", items.stream().map(ApplyCommand::json).toList()),
        summary(items, isDryRun) + api.locationSuffix());
    if (input.isOn(CHECK) && !items.isEmpty()) {
      throw new CommandException("the links differ from " + file);
    }
  }

  private static TagName tag(CommandInput input) throws CommandException {
    List<String> names = input.all(TAG.name());
    if (names.size() != 1) {
      throw CommandException.usageError("exactly one -tag is required, such as -tag git");
    }
    return switch (TagName.parse(names.getFirst())) {
      case TagName.Valid(TagName tag) -> tag;
      case TagName.Invalid(TagName.Fault fault) ->
          throw CommandException.usageError("-tag " + fault.message());
    };
  }

  private static void print(List<Item> items, ResultPrinter results) {
    if (!results.json()) {
      items.forEach(item -> results.terminal().printLines(lines(item)));
    }
  }

  private static List<String> lines(Item item) {
    List<String> lines = new ArrayList<>(List.of(item.action() + " " + item.link()));
    for (Value value : item.values()) {
      String before = item.action().equals("create") ? "" : JsonTree.write(value.before()) + " -> ";
      lines.add("  " + value.field() + ": " + before + JsonTree.write(value.after()));
    }
    return lines;
  }

  private static Map<String, @Nullable Object> json(Item item) {
    Map<String, @Nullable Object> before = new LinkedHashMap<>();
    Map<String, @Nullable Object> after = new LinkedHashMap<>();
    for (Value value : item.values()) {
      before.put(value.field(), value.before());
      after.put(value.field(), value.after());
    }
    Map<String, @Nullable Object> json = new LinkedHashMap<>(Map.of("action", item.action()));
    json.putAll(item.code());
    json.put("old", before);
    json.put("new", after);
    return json;
  }

  private static String summary(List<Item> items, boolean isDryRun) {
    if (items.isEmpty()) {
      return "no changes";
    }
    String counts =
        items.stream()
            .collect(Collectors.groupingBy(Item::action, LinkedHashMap::new, Collectors.counting()))
            .entrySet()
            .stream()
            .map(count -> count.getKey() + " " + count.getValue())
            .collect(Collectors.joining(", "));
    return "%s %s: %s"
        .formatted(isDryRun ? "would apply" : "applied", Plural.of(items.size(), "change"), counts);
  }
}

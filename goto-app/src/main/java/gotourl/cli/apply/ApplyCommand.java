package gotourl.cli.apply;

import gotourl.cli.client.ApiClient;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.link.TagName;
import gotourl.link.apply.ApplyEntry;
import gotourl.link.field.LinkField;
import gotourl.text.Plural;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code goto apply}: syncs the links that have a tag with a file. */
public final class ApplyCommand extends RemoteCommand {
  private static final CommandOption TAG =
      new CommandOption("tag", "NAME", "the tag of the links that the file manages (required)");
  private static final CommandOption DRY_RUN =
      CommandOption.flag("dry-run", "print the plan, and change nothing");
  private static final CommandOption CHECK =
      CommandOption.flag(
          "check", "like -dry-run, but exit with 1 if the links differ from the file");
  private static final CommandOption FORCE =
      CommandOption.flag(
          "force", "accept an empty file, or one that removes more than half of the links");
  private static final CommandOption OVERWRITE =
      CommandOption.flag("overwrite", "also replace the values that were changed in Goto");
  private static final CommandOption INIT =
      CommandOption.flag("init", "create FILE from the links that have the tag now");

  @Override
  public CommandInfo info() {
    return clientInfo(
        "apply FILE...",
        "Syncs the links that have a tag with a YAML or JSON file.",
        "FILE is a list of links, which is read as JSON if its name ends with .json. Several files "
            + "are read as one list. Only what has changed in the file is applied, and a link that "
            + "has left it goes to the trash. After an error or a conflict with a change in Goto, "
            + "nothing is changed. See docs/use/links-in-git.md.",
        "The fields are "
            + ApplyEntry.FIELDS.stream().map(LinkField::label).collect(Collectors.joining(", "))
            + ".");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return List.of(TAG, DRY_RUN, CHECK, FORCE, OVERWRITE, INIT);
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    List<Path> files = new ArrayList<>();
    for (String name : input.arguments()) {
      files.add(CommandInput.path(name));
    }
    TagName tag = tag(input);
    boolean isDryRun = input.isOn(DRY_RUN) || input.isOn(CHECK);
    if (input.isOn(INIT)) {
      if (isDryRun || input.isOn(FORCE) || input.isOn(OVERWRITE) || files.size() > 1) {
        throw CommandException.usageError(
            "-init cannot be used with -dry-run, -check, -force, -overwrite or several files");
      }
      int links = LinkListWriter.write(api, files.getFirst(), tag);
      results.print(
          Map.of("file", files.getFirst().toString(), "links", links),
          "wrote " + Plural.of(links, "link") + " to " + files.getFirst());
      return;
    }
    PlanRequests requests = new PlanRequests(api, tag, input.isOn(OVERWRITE), new LineErrors());
    FilePlan plan = FilePlan.of(requests, files, results.terminal()::printError);
    Map<String, Integer> counts = new LinkedHashMap<>();
    Stream.concat(plan.changes(), plan.kept())
        .forEach(item -> {
          counts.merge(item.action(), 1, Integer::sum);
          if (!results.json()) {
            results.terminal().printLines(item.lines());
          }
        });
    Optional<String> removal = plan.massRemoval();
    if (removal.isPresent() && !input.isOn(FORCE)) {
      throw new CommandException(removal.get() + "; if you intend that, add -force");
    }
    Optional<String> gap = gap(plan);
    if (!isDryRun) {
      if (gap.isPresent()) {
        throw new CommandException(gap.get() + "; nothing was changed");
      }
      plan.save();
    }
    gap.ifPresent(results.terminal()::printError);
    if (results.json()) {
      printJson(plan, isDryRun, results.terminal());
    } else {
      results.terminal().println(summary(counts, isDryRun) + api.locationSuffix());
    }
    if (input.isOn(CHECK) && (!counts.isEmpty() || gap.isPresent())) {
      throw new CommandException(
          (counts.isEmpty() ? "the links may differ from " : "the links differ from ")
              + String.join(", ", input.arguments()));
    }
  }

  /** Returns what the server has left out of the plan, because the caller may only read. */
  private static Optional<String> gap(FilePlan plan) {
    String omitted =
        Stream.of(
                plan.isValidated() ? "" : "validate the changes",
                plan.hasComparedPasswords() ? "" : "compare passwords")
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(" or "));
    return omitted.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "cannot " + omitted + " without the permission to create and change these links");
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

  /** Prints one item at a time, because a whole plan can be too large for the heap. */
  private static void printJson(FilePlan plan, boolean isDryRun, Terminal terminal) {
    terminal.print("{\"dryRun\":" + isDryRun);
    printArray("changes", plan.changes(), terminal);
    printArray("kept", plan.kept(), terminal);
    terminal.println("}");
  }

  private static void printArray(String name, Stream<PlanItem> items, Terminal terminal) {
    terminal.print(",\"" + name + "\":[");
    for (Iterator<PlanItem> rest = items.iterator(); rest.hasNext(); ) {
      terminal.print(rest.next().json() + (rest.hasNext() ? "," : ""));
    }
    terminal.print("]");
  }

  private static String summary(Map<String, Integer> actions, boolean isDryRun) {
    Map<String, Integer> counts = new LinkedHashMap<>(actions);
    Integer kept = counts.remove(PlanItem.KEEP);
    String changes =
        "%s %s: %s"
            .formatted(
                isDryRun ? "would apply" : "applied",
                Plural.of(counts.values().stream().mapToInt(Integer::intValue).sum(), "change"),
                counts.entrySet().stream()
                    .map(count -> count.getKey() + " " + count.getValue())
                    .collect(Collectors.joining(", ")));
    return (counts.isEmpty() ? "no changes" : changes)
        + (kept == null ? "" : "; kept the differences of " + Plural.of(kept, "link"));
  }
}

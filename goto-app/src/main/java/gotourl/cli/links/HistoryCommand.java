package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.output.Columns;
import gotourl.cli.output.OwnerDisplay;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LinkResolver;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code goto history LINK}: shows who changed a link, what changed, and when. */
public final class HistoryCommand extends RemoteCommand {

  /** The fields that are printed in the heading of each version. */
  private static final Set<String> HEADING = Set.of("version", "changedAt", "author", "authorName");

  /** Clicks and blocked targets are not versioned, and the rule IDs only follow from the rules. */
  private static final Set<String> OMITTED = Set.of("clicks", "blockedTargets", "ruleIds");

  @Override
  public CommandInfo info() {
    return clientInfo("history LINK", "Prints the change history of a link.", LinkResolver.HELP);
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    HttpReply history = api.get(LinkResolver.resolve(api, input.first()).path("/history"));
    results.print(
        history,
        reply -> lines(api, reply.list("versions").stream().map(OwnerDisplay::named).toList()));
    if (Boolean.TRUE.equals(history.object().get("truncated"))) {
      results
          .terminal()
          .printError(
              "The history is too large to show in full. Older versions can still be restored.");
    }
  }

  private static List<String> lines(ApiClient api, List<Map<String, @Nullable Object>> versions)
      throws CommandException {
    List<String> numbers =
        versions.stream()
            .map(HistoryCommand::author)
            .filter(number -> !number.isEmpty())
            .distinct()
            .toList();
    LinkAuthors authors = LinkAuthors.of(api, numbers);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < versions.size(); i++) {
      Map<String, @Nullable Object> version = versions.get(i);
      lines.add(heading(version, authors));
      Columns changes = new Columns();
      authors
          .name(author(version))
          .or(() -> userName(version))
          .ifPresent(name -> changes.add(" ", "author", name));
      Map<String, @Nullable Object> before = i + 1 < versions.size() ? versions.get(i + 1) : null;
      version.forEach((name, value) -> {
        if (shouldShow(name, value, before)) {
          changes.add(" ", name, value == null ? "-" : JsonTree.display(value));
        }
      });
      lines.addAll(changes.lines());
    }
    return lines;
  }

  /** Returns the number of a version's author, or an empty string if it has none. */
  private static String author(Map<String, @Nullable Object> version) {
    return JsonTree.text(version, "author");
  }

  /** Returns the author's name if they are a user, which needs no admin scope. */
  private static Optional<String> userName(Map<String, @Nullable Object> version) {
    return Optional.of(JsonTree.text(version, "authorName")).filter(name -> !name.isEmpty());
  }

  private static String heading(Map<String, @Nullable Object> version, LinkAuthors authors) {
    String author = author(version);
    String kind = userName(version).isPresent() ? "user" : authors.kind(author);
    return "version %s, %s, %s"
        .formatted(
            JsonTree.text(version, "version"),
            JsonTree.text(version, "changedAt"),
            author.isEmpty() ? "without an API key" : kind + " " + author);
  }

  /**
   * Returns whether to show a field. The oldest version shows all non-null fields, and later
   * versions show only changed fields.
   */
  private static boolean shouldShow(
      String name, @Nullable Object value, @Nullable Map<String, @Nullable Object> before) {
    if (HEADING.contains(name) || OMITTED.contains(name)) {
      return false;
    }
    if (name.equals("state")) {
      // Report a change of state only if the link was moved to or from the trash. Other states can
      // change without an edit, as time passes.
      return before != null && isBinned(value) != isBinned(before.get(name));
    }
    return before == null ? value != null : !Objects.equals(value, before.get(name));
  }

  private static boolean isBinned(@Nullable Object state) {
    return "binned".equals(state);
  }
}

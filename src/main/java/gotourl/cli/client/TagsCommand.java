package gotourl.cli.client;

import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.Subcommands;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code goto tags}: lists, renames and removes the tags of a running server. */
public final class TagsCommand extends RemoteCommandGroup {

  private static final String PAGE = "1000";

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "tags [TAG] [NEW]",
        Setting.Use.CLIENT,
        "Lists, renames and removes tags.",
        SERVER_HELP,
        EXIT_CODES);
  }

  @Override
  Subcommands<RemoteAction> declare(Subcommands<RemoteAction> table) {
    return table
        .add("[list]: prints all tags with their link counts.", this::list)
        .add("rename TAG NEW: renames a tag on all links.", this::rename)
        .add("rm TAG: removes a tag from all links.", this::remove)
        .withUsageError(input ->
            "\"goto tags\" expects \"list\", \"rename TAG NEW\" or \"rm TAG\", not "
                + String.join(" ", input.arguments()));
  }

  private void remove(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    String tag = input.at(1);
    var _ = api.delete(path(tag), "");
    results.print(
        Map.of("removed", tag),
        "removed the tag " + tag + " from all links" + api.locationSuffix());
  }

  private static String path(String tag) {
    return "tags/" + ApiClient.segment(tag);
  }

  private void list(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, List<String>> parameters = new LinkedHashMap<>();
    parameters.put("limit", List.of(PAGE));
    Object next;
    do {
      HttpReply page = api.get("tags" + ApiClient.query(parameters));
      results.print(page, reply -> results.lines(table(reply.list("tags"))));
      next = page.object().get("next");
      parameters.put("cursor", List.of(JsonTree.display(next)));
    } while (next != null);
  }

  private static Columns table(List<Map<String, @Nullable Object>> tags) {
    Columns columns = new Columns();
    for (Map<String, @Nullable Object> tag : tags) {
      columns.add(JsonTree.text(tag, "name"), JsonTree.text(tag, "links"));
    }
    return columns;
  }

  private void rename(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    results.print(
        api.patch(path(input.at(1)), Map.of("name", input.at(2)), ""),
        _ -> List.of(input.at(1) + " was renamed to " + input.at(2) + api.locationSuffix()));
  }
}

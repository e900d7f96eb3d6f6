package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.command.Subcommands;
import gotourl.cli.output.Columns;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.EffectList;
import gotourl.cli.remote.RemoteAction;
import gotourl.cli.remote.RemoteCommandGroup;
import gotourl.console.CommandException;
import java.util.List;
import java.util.Map;

/** {@code goto tags}: lists, renames and removes the tags of a running server. */
public final class TagsCommand extends RemoteCommandGroup {

  private static final int PAGE_SIZE = 1_000;

  @Override
  public CommandInfo info() {
    return clientInfo("tags [TAG] [NEW]", "Lists, renames and removes tags.");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return List.of(ListOptions.GROUP_CODES, EffectList.DRY_RUN);
  }

  @Override
  public Subcommands<RemoteAction> declare(Subcommands<RemoteAction> table) {
    return table
        .add("[list]: prints all tags with their link counts.", this::list)
        .accepting(List.of(ListOptions.GROUP_CODES))
        .add("rename TAG NEW: renames a tag on all links.", this::rename)
        .add("rm TAG: removes a tag from all links, and revokes its shares.", this::remove)
        .accepting(List.of(EffectList.DRY_RUN))
        .withUsageError(input ->
            "\"goto tags\" expects \"list\", \"rename TAG NEW\" or \"rm TAG\", not "
                + String.join(" ", input.arguments()));
  }

  private void remove(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    String tag = input.at(1);
    EffectList.run(
        input,
        results,
        query -> api.delete(path(tag) + query, ""),
        () -> {
          var _ = results.warn(api.delete(path(tag), ""));
          results.print(
              Map.of("removed", tag),
              "removed the tag " + tag + " from all links" + api.locationSuffix());
        });
  }

  private static String path(String tag) {
    return "tags/" + ApiClient.segment(tag);
  }

  private void list(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    HttpReply last =
        api.readPages(
            "tags",
            "tags",
            ListOptions.grouping(input),
            PAGE_SIZE,
            Integer.MAX_VALUE,
            page ->
                results.print(
                    page,
                    _ -> results.lines(new Columns().addAll(page.list("tags"), "name", "links"))));
    if (last.object().containsKey("linksExact")) {
      results.note(
          "the counts still include some aliases and previous codes, because there are too many to read");
    }
  }

  private void rename(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    results.print(
        results.warn(api.patch(path(input.at(1)), Map.of("name", input.at(2)), "")),
        _ -> List.of(input.at(1) + " was renamed to " + input.at(2) + api.locationSuffix()));
  }
}

package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.client.LinkOption;
import gotourl.cli.client.TimeParser;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.OwnerDisplay;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code goto edit LINK}: changes the given fields of a link. */
public final class EditCommand extends RemoteCommand {

  @Override
  public CommandInfo info() {
    return clientInfo(
        "edit LINK",
        "Changes fields of a link and prints the link.",
        LinkResolver.HELP,
        RemoveCommand.MANY,
        "In a terminal, it prints only the short URL and the fields that you set.",
        "Fields that you omit stay unchanged. Use null to clear a field, as in -title null.",
        TimeParser.FORMS);
  }

  @Override
  public List<CommandOption> ownOptions() {
    List<CommandOption> options = new ArrayList<>(LinkOption.options(LinkOption.When.EDIT));
    options.add(RemoteCommand.IF_VERSION);
    return options;
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, @Nullable Object> change = LinkOption.read(input, results.terminal());
    if (change.isEmpty()) {
      throw CommandException.usageError(
          "specify at least one field to change, such as -title TEXT");
    }
    PlaceholderWarning.print(results.terminal(), change.get(LinkOption.LONG_URL.field()));
    if (input.first().equals(BulkEdit.STANDARD_INPUT)) {
      RemoteCommand.rejectIfVersion(input);
      if (change.containsKey(LinkOption.SHORT_CODE.field())) {
        throw CommandException.usageError("-code cannot be used with multiple links");
      }
      new BulkEdit(api, new ChangeWork(new LinkResolver.Running(api), change, "edited"), results)
          .run();
      return;
    }
    LinkPath link = LinkResolver.resolve(api, input.first());
    HttpReply reply = results.warn(api.patch(link.path(), change, RemoteCommand.ifMatch(input)));
    if (reply.isEmpty() || !results.terminal().isInteractive().getAsBoolean()) {
      results.printLink(reply, link.code(), "edited " + link.code());
    } else {
      results.print(reply, edited -> summary(edited.object(), change.keySet()));
    }
  }

  /** Formats the short URL, the edited fields, and the state of a link that does not redirect. */
  private static List<String> summary(Map<String, @Nullable Object> link, Set<String> edited) {
    Map<String, @Nullable Object> shown = new LinkedHashMap<>();
    shown.put("shortUrl", link.get("shortUrl"));
    OwnerDisplay.named(link)
        .forEach((name, value) -> {
          boolean isEdited = edited.contains(name.equals("hasPassword") ? "password" : name);
          if (isEdited
              || name.equals("blockedTargets")
              || (name.equals("state") && !"active".equals(value))) {
            shown.put(name, value == null ? "-" : value);
          }
        });
    return ResultPrinter.fields(shown);
  }
}

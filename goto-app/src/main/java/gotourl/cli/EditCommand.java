package gotourl.cli;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.LinkOption;
import gotourl.cli.client.TimeParser;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.console.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code goto edit LINK}: changes the given fields of a link. */
final class EditCommand extends RemoteCommand {

  @Override
  public CommandInfo info() {
    return clientInfo(
        "edit LINK",
        "Changes fields of a link and prints the link.",
        GetCommand.LINK,
        RemoveCommand.MANY,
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
    results.printLink(
        api.patch(link.path(), change, RemoteCommand.ifMatch(input)),
        link.code(),
        "edited " + link.code());
  }
}

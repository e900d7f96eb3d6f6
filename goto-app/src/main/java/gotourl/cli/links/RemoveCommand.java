package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code goto rm LINK}: moves a link to the trash or deletes it permanently. */
public final class RemoveCommand extends RemoteCommand {

  private static final String PURGE = "purge";
  private static final String RELEASE = "release";

  /** The help text about bulk input, shared by the commands that support it. */
  static final String MANY =
      "If LINK is -, links are read from standard input, one per line. Rejected links are"
          + " listed on standard error, and the exit code is then 1.";

  private static List<CommandOption> modes() {
    return List.of(
        CommandOption.flag(RELEASE, "permanently delete the link and free its short code"),
        CommandOption.flag(PURGE, "like -release, but also erase every version from disk"));
  }

  @Override
  public CommandInfo info() {
    return clientInfo(
        "rm|delete|remove LINK",
        "Moves a link to the trash or permanently deletes it.",
        LinkResolver.HELP,
        MANY);
  }

  @Override
  public List<CommandOption> ownOptions() {
    return Stream.concat(modes().stream(), Stream.of(RemoteCommand.IF_VERSION)).toList();
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, List<String>> modes = input.query(modes());
    if (input.first().equals(BulkEdit.STANDARD_INPUT)) {
      removeMany(api, modes, input, results);
      return;
    }
    LinkPath link = LinkResolver.resolve(api, input.first());
    var _ = results.warn(api.delete(link.path("", modes), RemoteCommand.ifMatch(input)));
    String code = link.code();
    String state = state(modes);
    Map<String, String> result = new LinkedHashMap<>();
    result.put("shortCode", code);
    result.put("state", state);
    results.print(
        result,
        (state.equals("binned")
                ? "moved %s to the trash; undo with \"goto restore %s\""
                    .formatted(code, input.first())
                : state + " " + code)
            + api.locationSuffix());
  }

  private static String state(Map<String, List<String>> modes) {
    return isAsked(PURGE, modes) ? "purged" : isAsked(RELEASE, modes) ? "released" : "binned";
  }

  private static void removeMany(
      ApiClient api, Map<String, List<String>> modes, CommandInput input, ResultPrinter results)
      throws CommandException {
    RemoteCommand.rejectIfVersion(input);
    String mode = isAsked(PURGE, modes) ? PURGE : isAsked(RELEASE, modes) ? RELEASE : "bin";
    new BulkEdit(
            api,
            new ChangeWork(new LinkResolver.Running(api), Map.of("remove", mode), state(modes)),
            results)
        .run();
  }

  private static boolean isAsked(String mode, Map<String, List<String>> modes) {
    return modes.getOrDefault(mode, List.of("false")).getLast().equals("true");
  }
}

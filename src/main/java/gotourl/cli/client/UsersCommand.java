package gotourl.cli.client;

import gotourl.access.Role;
import gotourl.cli.client.UserLookup.Account;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.json.JsonReader.Numeral;
import gotourl.json.JsonTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code goto users}: invites, lists, edits and deletes the users of a running server. */
public final class UsersCommand extends RemoteCommand {

  private static final CommandOption SEARCH =
      new CommandOption(
          "search", "TEXT", "list only users whose name or email address contains this");
  private static final CommandOption NAME = new CommandOption("name", "NAME", "the user's name");
  private static final CommandOption EMAIL =
      new CommandOption("email", "EMAIL", "the user's new email address");
  private static final CommandOption ROLE =
      new CommandOption("role", "ROLE", "the user's role: viewer, editor or admin");

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "users [list|show|invite|edit|disable|enable|reset|revoke|handover|rm|recover] [USER] [KEY]",
        Setting.Use.CLIENT,
        "Invites and manages users.",
        "USER is a user's number or email address. This command requires an API key with the admin scope.",
        "list (default): lists all users, or those that match -search.",
        "show USER: prints a user and their personal API keys.",
        "invite EMAIL -name NAME -role ROLE: creates a user and prints a one-time link with which they choose a password. Goto sends no email.",
        "edit USER: changes a user's -name, -email or -role.",
        "disable USER: blocks a user, and permanently ends their sessions, API keys and invitation.",
        "enable USER: lets a disabled user sign in again.",
        "reset USER: prints a one-time link with which the user chooses a new password. The current password works until then.",
        "revoke USER KEY: revokes a personal API key, given by its ID or name.",
        HandoverAction.HELP,
        "rm USER: permanently deletes a user. Their links are kept.",
        "recover EMAIL: enables a user, makes them an admin and prints a link like reset. Run it on the server, where it uses the admin secret.",
        SERVER_HELP,
        EXIT_CODES);
  }

  @Override
  public List<CommandOption> ownOptions() {
    return List.of(SEARCH, NAME, EMAIL, ROLE);
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    switch (input.isEmpty() ? "list" : input.first()) {
      case "list" -> list(api, input, results);
      case "show" -> show(api, input, results);
      case "invite" -> invite(api, input, results);
      case "edit" -> edit(api, input, results);
      case "disable" -> setDisabled(api, input, true, results);
      case "enable" -> setDisabled(api, input, false, results);
      case "reset" -> reset(api, input, results);
      case "revoke" -> revoke(api, input, results);
      case "handover" -> {
        expect(input, HandoverAction.SYNTAX);
        HandoverAction.run(api, input, results);
      }
      case "rm" -> remove(api, input, results);
      case "recover" -> recover(api, input, results);
      default ->
          throw CommandException.usageError(
              "\"goto users\" expects list, show, invite, edit, disable, enable, reset, revoke, handover, rm or recover, not \""
                  + input.first()
                  + "\"");
    }
  }

  /** Checks the command line against an action's syntax, such as {@code revoke USER KEY}. */
  private void expect(CommandInput input, String syntax, CommandOption... allowed)
      throws CommandException {
    if (!input.isEmpty() && input.arguments().size() != syntax.split(" ", -1).length) {
      throw CommandException.usageError(
          "wrong number of arguments; use \"goto users " + syntax + "\"");
    }
    for (CommandOption option : ownOptions()) {
      if (input.last(option.name()).isPresent() && !List.of(allowed).contains(option)) {
        throw CommandException.usageError(
            "-" + option.name() + " does not apply to \"goto users " + syntax + "\"");
      }
    }
  }

  private void list(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "list", SEARCH);
    UserLookup users = new UserLookup(api);
    String search = input.last(SEARCH.name()).orElse("");
    if (results.json()) {
      users.forEachPage(search, page -> results.print(page, _ -> List.of()));
      return;
    }
    Columns table = UserReport.emptyTable();
    users.forEachPage(
        search,
        page ->
            page.list(UserLookup.PATH)
                .forEach(user -> UserReport.addRow(table, new Account(user))));
    results.lines(table).forEach(results.terminal()::println);
    results.terminal().requireWritten();
  }

  private void show(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "show USER");
    printDetails(api.get(user(api, input).path()), results);
  }

  private void invite(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "invite EMAIL", NAME, ROLE);
    if (input.last(NAME.name()).isEmpty() || input.last(ROLE.name()).isEmpty()) {
      throw CommandException.usageError(
          "\"goto users invite\" requires -name and -role (viewer, editor or admin)");
    }
    Map<String, @Nullable Object> profile = profile(input);
    profile.put("email", input.at(1));
    printInvitation(api.post(UserLookup.PATH, profile), results);
  }

  private void edit(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "edit USER", NAME, EMAIL, ROLE);
    Map<String, @Nullable Object> change = profile(input);
    if (change.isEmpty()) {
      throw CommandException.usageError("\"goto users edit\" requires -name, -email or -role");
    }
    printDetails(api.patch(user(api, input).path(), change, ""), results);
  }

  private void setDisabled(
      ApiClient api, CommandInput input, boolean isDisabled, ResultPrinter results)
      throws CommandException {
    expect(input, input.first() + " USER");
    Account user = user(api, input);
    String done = (isDisabled ? "disabled " : "enabled ") + user.description();
    results.print(
        api.patch(user.path(), Map.of("disabled", isDisabled), ""),
        _ -> List.of(done + api.locationSuffix()));
  }

  private void reset(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "reset USER");
    inviteAgain(api, user(api, input), results);
  }

  private void revoke(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "revoke USER KEY");
    Account user = user(api, input);
    String id = keyId(user, input.at(2));
    var _ = api.delete(user.path() + "/keys/" + ApiClient.segment(id), "");
    results.print(
        Map.of("revoked", id),
        "revoked API key " + id + " of " + user.description() + api.locationSuffix());
  }

  private void remove(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "rm USER");
    Account user = user(api, input);
    var _ = api.delete(user.path(), "");
    results.print(
        Map.of("removed", new Numeral(user.number())),
        "deleted " + user.description() + api.locationSuffix());
  }

  private void recover(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "recover EMAIL");
    Account user = user(api, input);
    var _ = api.patch(user.path(), Map.of("disabled", false, "role", Role.ADMIN.label()), "");
    if (!results.json()) {
      results
          .terminal()
          .printError(user.description() + " is enabled and is an admin" + api.locationSuffix());
    }
    inviteAgain(api, user, results);
  }

  private static Account user(ApiClient api, CommandInput input) throws CommandException {
    return new UserLookup(api).get(input.at(1));
  }

  /** Returns the fields that the options set, which have the same names in the API. */
  private static Map<String, @Nullable Object> profile(CommandInput input) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    Stream.of(NAME, EMAIL, ROLE)
        .map(CommandOption::name)
        .forEach(name -> input.last(name).ifPresent(value -> fields.put(name, value)));
    return fields;
  }

  /** Resolves an ID or a name. An ID comes first, so that no name can make it ambiguous. */
  private static String keyId(Account user, String wanted) throws CommandException {
    if (user.keys().stream().anyMatch(key -> wanted.equals(key.get("id")))) {
      return wanted;
    }
    List<String> ids =
        user.keys().stream()
            .filter(key -> wanted.equals(key.get("name")))
            .map(key -> JsonTree.text(key, "id"))
            .toList();
    if (ids.isEmpty()) {
      throw new CommandException(
          "%s has no API key \"%s\"; run \"goto users show %s\" to list their keys"
              .formatted(user.description(), wanted, user.number()));
    }
    if (ids.size() > 1) {
      throw CommandException.usageError(
          "\"%s\" is the name of %d API keys; specify the ID instead: %s"
              .formatted(wanted, ids.size(), String.join(" or ", ids)));
    }
    return ids.getFirst();
  }

  private static void inviteAgain(ApiClient api, Account user, ResultPrinter results)
      throws CommandException {
    printInvitation(api.post(user.path() + "/invitation", ""), results);
  }

  private static void printInvitation(HttpReply reply, ResultPrinter results)
      throws CommandException {
    Account user = new Account(reply.object());
    results.print(reply, _ -> List.of(JsonTree.text(user.json(), "invitationUrl")));
    if (!results.json()) {
      results
          .terminal()
          .printError(
              "this link sets the password of %s; it works once and expires at %s"
                  .formatted(
                      user.description(), JsonTree.text(user.json(), "invitationExpiresAt")));
    }
  }

  private static void printDetails(HttpReply reply, ResultPrinter results) throws CommandException {
    results.print(reply, _ -> UserReport.details(new Account(reply.object())));
  }
}

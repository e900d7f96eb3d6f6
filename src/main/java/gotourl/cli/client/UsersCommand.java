package gotourl.cli.client;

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
      new CommandOption("role", "ROLE", "the user's role: viewer, member, editor or admin");
  private static final CommandOption GROUP =
      new CommandOption(
          "group", "GROUP", "a group of the user (repeatable; '' for none), or the group to list");
  private static final CommandOption REVOKE =
      CommandOption.flag(
          "revoke", "immediately revoke the user's password, passkeys, sessions and API keys");
  private static final CommandOption RECONNECT =
      CommandOption.flag(
          "reconnect",
          "like -revoke, but also disconnect the user from their single sign-on identity");

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "users [list|show|invite|edit|disable|enable|reset|revoke|rm-passkey|handover|rm|recover] [USER] [KEY]",
        Setting.Use.CLIENT,
        "Invites and manages users.",
        "USER is a user's number, ID, email address or name. This command requires an API key with the admin scope.",
        "list (default): lists all users, or those that match -search and -group.",
        "show USER: prints a user, their personal API keys and their passkeys.",
        "invite EMAIL -name NAME -role ROLE [-group GROUP]: creates a user and prints a one-time link with which they choose a password. Goto sends no email.",
        "edit USER: changes a user's -name, -email, -role or groups. -group replaces all groups. -revoke removes their password.",
        "disable USER: blocks a user, and permanently ends their sessions, API keys and invitation.",
        "enable USER: lets a disabled user sign in again.",
        "reset USER: prints a one-time link with which the user chooses a new password. The current password works until then, unless you add -revoke. -reconnect invites a user of single sign-on again, for a new provider or identity.",
        "revoke USER KEY: revokes a personal API key, given by its ID or name.",
        "rm-passkey USER KEY: removes a passkey, given by its ID or name.",
        HandoverAction.HELP,
        "rm USER: permanently deletes a user. Their links are kept.",
        "recover USER: enables a user, makes them an admin and prints a link like reset -revoke, even if they use single sign-on. Run it on the server, where it uses the admin secret.",
        SERVER_HELP,
        EXIT_CODES);
  }

  @Override
  public List<CommandOption> ownOptions() {
    return List.of(SEARCH, NAME, EMAIL, ROLE, GROUP, REVOKE, RECONNECT);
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
      case "rm-passkey" -> removePasskey(api, input, results);
      case "handover" -> {
        expect(input, HandoverAction.SYNTAX);
        HandoverAction.run(api, input, results);
      }
      case "rm" -> remove(api, input, results);
      case "recover" -> recover(api, input, results);
      default ->
          throw CommandException.usageError(
              "\"goto users\" expects list, show, invite, edit, disable, enable, reset, revoke, rm-passkey, handover, rm or recover, not \""
                  + input.first()
                  + "\"");
    }
  }

  private void list(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "list", SEARCH, GROUP);
    if (input.all(GROUP.name()).size() > 1) {
      throw CommandException.usageError("\"goto users list\" takes only one -group");
    }
    String group = input.last(GROUP.name()).orElse("");
    UserLookup users = new UserLookup(api);
    String search = input.last(SEARCH.name()).orElse("");
    if (results.json()) {
      users.forEachPage(search, group, page -> results.print(page, _ -> List.of()));
      return;
    }
    Columns table = UserReport.emptyTable();
    users.forEachPage(
        search,
        group,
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
    expect(input, "invite EMAIL", NAME, ROLE, GROUP);
    if (input.last(NAME.name()).isEmpty() || input.last(ROLE.name()).isEmpty()) {
      throw CommandException.usageError(
          "\"goto users invite\" requires -name and -role (viewer, member, editor or admin)");
    }
    Map<String, @Nullable Object> profile = profile(input);
    profile.put("email", input.at(1));
    printInvitation(api.post(UserLookup.PATH, profile), results);
  }

  private void edit(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "edit USER", NAME, EMAIL, ROLE, GROUP, REVOKE);
    Map<String, @Nullable Object> change = profile(input);
    if (input.isOn(REVOKE)) {
      change.put("hasPassword", false);
    }
    if (change.isEmpty()) {
      throw CommandException.usageError(
          "\"goto users edit\" requires -name, -email, -role, -group or -revoke");
    }
    Account user = user(api, input);
    printDetails(api.patch(user.path(), change, ""), results);
    if (user.signIn().equals("oidc") && !profile(input).isEmpty() && !results.json()) {
      results
          .terminal()
          .printError("the identity provider can overwrite this change at the user's next sign-in");
    }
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
    expect(input, "reset USER", REVOKE, RECONNECT);
    String mode = input.isOn(REVOKE) ? "?mode=revoke" : "";
    if (input.isOn(RECONNECT)) {
      mode = "?mode=reconnect";
    }
    printInvitation(api.post(user(api, input).path() + "/invitation" + mode, ""), results);
  }

  private void revoke(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "revoke USER KEY");
    Account user = user(api, input);
    String id = keyId(user, user.keys(), "API key", input.at(2));
    var _ = api.delete(user.path() + "/keys/" + ApiClient.segment(id), "");
    results.print(
        Map.of("revoked", id),
        "revoked API key " + id + " of " + user.description() + api.locationSuffix());
  }

  private void removePasskey(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "rm-passkey USER KEY");
    Account user = user(api, input);
    String id = keyId(user, user.passkeys(), "passkey", input.at(2));
    var _ = api.delete(user.path() + "/passkeys/" + ApiClient.segment(id), "");
    results.print(
        Map.of("removed", id),
        "removed passkey " + id + " of " + user.description() + api.locationSuffix());
  }

  private void remove(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "rm USER");
    Account user = user(api, input);
    var _ = api.delete(user.path(), "");
    results.print(
        Map.of("removed", new Numeral(user.number())),
        "deleted " + user.description() + api.locationSuffix());
    if (!user.signIn().equals("password") && !results.json()) {
      results
          .terminal()
          .printError(
              "their next single sign-on creates a new user; disable a user to keep them out");
    }
  }

  private void recover(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "recover USER");
    Account user = user(api, input);
    HttpReply invited = api.post(user.path() + "/invitation?mode=recover", "");
    if (!results.json()) {
      results
          .terminal()
          .printError(user.description() + " is enabled and is an admin" + api.locationSuffix());
      if (!user.signIn().equals("password")) {
        results
            .terminal()
            .printError(
                ("the password bypasses single sign-on; remove it later with \"goto users "
                        + (user.signIn().equals("oidc")
                            ? "reset %s -reconnect\""
                            : "edit %s -revoke\""))
                    .formatted(user.number()));
      }
    }
    printInvitation(invited, results);
  }

  private static Account user(ApiClient api, CommandInput input) throws CommandException {
    return new UserLookup(api).get(input.at(1));
  }

  /** Returns the fields that the options set. */
  private static Map<String, @Nullable Object> profile(CommandInput input) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    Stream.of(NAME, EMAIL, ROLE)
        .map(CommandOption::name)
        .forEach(name -> input.last(name).ifPresent(value -> fields.put(name, value)));
    if (!input.all(GROUP.name()).isEmpty()) {
      fields.put(
          "groups", input.all(GROUP.name()).stream().filter(name -> !name.isEmpty()).toList());
    }
    return fields;
  }

  /** Resolves an ID or a name. An ID comes first, so that no name can make it ambiguous. */
  private static String keyId(
      Account user, List<Map<String, @Nullable Object>> keys, String kind, String wanted)
      throws CommandException {
    if (keys.stream().anyMatch(key -> wanted.equals(key.get("id")))) {
      return wanted;
    }
    List<String> ids =
        keys.stream()
            .filter(key -> wanted.equals(key.get("name")))
            .map(key -> JsonTree.text(key, "id"))
            .toList();
    if (ids.isEmpty()) {
      throw new CommandException(
          "%s has no %s \"%s\"; run \"goto users show %s\" to list their keys"
              .formatted(user.description(), kind, wanted, user.number()));
    }
    if (ids.size() > 1) {
      throw CommandException.usageError(
          "\"%s\" is the name of %d %ss; specify the ID instead: %s"
              .formatted(wanted, ids.size(), kind, String.join(" or ", ids)));
    }
    return ids.getFirst();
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

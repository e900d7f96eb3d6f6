package gotourl.cli.access;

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
import gotourl.cli.remote.UserLookup;
import gotourl.cli.remote.UserLookup.Account;
import gotourl.console.CommandException;
import gotourl.json.JsonReader.Numeral;
import gotourl.json.JsonTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code goto users}: invites, lists, edits and deletes the users of a running server. */
public final class UsersCommand extends RemoteCommandGroup {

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
  private static final CommandOption DOMAINS =
      new CommandOption(
          "domains",
          "LIST",
          "limit the user to these domains (DEFAULT for the default domain; '' in an edit for all)");
  private static final CommandOption REVOKE =
      CommandOption.flag(
          "revoke",
          "immediately revoke the user's password, passkeys, sessions and personal API keys");
  private static final CommandOption RECONNECT =
      CommandOption.flag(
          "reconnect",
          "like -revoke, but also disconnect the user from their single sign-on identity");

  @Override
  public CommandInfo info() {
    return clientInfo("users [USER] [KEY]", "Invites and manages users.");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return List.of(
        SEARCH, NAME, EMAIL, ROLE, GROUP, DOMAINS, REVOKE, RECONNECT, EffectList.DRY_RUN);
  }

  @Override
  public Subcommands<RemoteAction> declare(Subcommands<RemoteAction> table) {
    return table
        .paragraph(
            "USER is a user's number, ID, email address or name. This command requires an API key with the admin scope.")
        .add("[list]: lists all users, or those that match -search and -group.", this::list)
        .accepting(List.of(SEARCH, GROUP))
        .add("show USER: prints a user, their personal API keys and their passkeys.", this::show)
        .add(
            "invite EMAIL: creates a user and prints a one-time link with which they choose a password. Goto sends no email.",
            this::invite)
        .accepting(List.of(NAME, ROLE, GROUP, DOMAINS))
        .shownAs("invite EMAIL -name NAME -role ROLE [-group GROUP] [-domains LIST]")
        .add(
            "add-proxy NAME: creates the user whom a sign-in proxy sends as NAME, so that -domains applies from their first request.",
            this::addProxyUser)
        .accepting(List.of(DOMAINS))
        .add(
            "edit USER: changes a user's -name, -email, -role, -domains or groups. -group replaces all groups. -revoke removes their password.",
            this::edit)
        .accepting(List.of(NAME, EMAIL, ROLE, GROUP, DOMAINS, REVOKE))
        .add(
            "signout USER: ends all sessions of a user. Their API keys keep working.",
            this::signOut)
        .add(
            "disable USER: blocks a user, and permanently ends their sessions, personal API keys and invitation.",
            UsersCommand::disable)
        .accepting(List.of(EffectList.DRY_RUN))
        .add(
            "enable USER: lets a disabled user sign in again.",
            (api, input, results) -> setDisabled(api, user(api, input), false, results))
        .add(
            "reset USER: prints a one-time link with which the user chooses a new password. The current password works until then, unless you add -revoke. -reconnect invites a user of single sign-on again, for a new provider or identity.",
            this::reset)
        .accepting(List.of(REVOKE, RECONNECT))
        .add("revoke USER KEY: revokes a personal API key, given by its ID or name.", this::revoke)
        .add(
            "rm-passkey USER KEY: removes a passkey, given by its ID or name.", this::removePasskey)
        .add(
            "reset-2fa USER: removes a user's authenticator app and recovery codes.",
            this::resetTwoFactor)
        .add(
            "handover FROM TO: gives all links of one owner to another. Each is an email address, group:NAME, me, none, or"
                + " a user:ID as \"goto get\" prints it, which also works for a deleted user. Editors can"
                + " run this too. The owner's shares go along.",
            HandoverAction::run)
        .accepting(List.of(EffectList.DRY_RUN))
        .add("rm USER: permanently deletes a user. Their links are kept.", this::remove)
        .accepting(List.of(EffectList.DRY_RUN))
        .add(
            "recover USER: enables a user, makes them an admin of all domains and prints a link like reset -revoke, even if they use single sign-on. Run it on the server, where it uses the admin secret.",
            this::recover);
  }

  private void list(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    if (input.all(GROUP.name()).size() > 1) {
      throw CommandException.usageError("\"goto users list\" takes only one -group");
    }
    for (CommandOption filter : List.of(SEARCH, GROUP)) {
      if (input.all(filter.name()).contains("")) {
        throw CommandException.usageError("-" + filter.name() + " must not be empty");
      }
    }
    String group = input.last(GROUP).orElse("");
    UserLookup users = new UserLookup(api);
    String search = input.last(SEARCH).orElse("");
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
    printDetails(api.get(user(api, input).path()), results);
  }

  private void invite(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    if (!input.has(NAME) || !input.has(ROLE)) {
      throw CommandException.usageError(
          "\"goto users invite\" requires -name and -role (viewer, member, editor or admin)");
    }
    input.refuseEmpty(DOMAINS);
    Map<String, @Nullable Object> profile = profile(input);
    profile.put("email", input.at(1));
    warnOfSimilarGroups(api, input, results);
    printInvitation(api.post(UserLookup.PATH, profile), results);
  }

  private void addProxyUser(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    input.refuseEmpty(DOMAINS);
    Map<String, @Nullable Object> user = profile(input);
    user.put("subject", input.at(1));
    printDetails(api.post("proxy-users", user), results);
  }

  private void edit(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, @Nullable Object> change = profile(input);
    if (input.isOn(REVOKE)) {
      change.put("hasPassword", false);
    }
    if (change.isEmpty()) {
      throw CommandException.usageError(
          "\"goto users edit\" requires -name, -email, -role, -group, -domains or -revoke");
    }
    Account user = user(api, input);
    warnOfSimilarGroups(api, input, results);
    printDetails(api.patch(user.path(), change, ""), results);
    if (user.signIn().equals("oidc")
        && !Set.of(DOMAINS.name()).containsAll(profile(input).keySet())) {
      results.note("the identity provider can overwrite this change at the user's next sign-in");
    }
  }

  /** Points out a new group that differs from an existing one only in case. */
  private static void warnOfSimilarGroups(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    for (String typed : input.all(GROUP.name())) {
      if (typed.isBlank()) {
        continue;
      }
      List<String> spellings =
          api.get("groups?search=" + ApiClient.segment(typed)).list("groups").stream()
              .map(group -> JsonTree.text(group, "name"))
              .filter(typed::equalsIgnoreCase)
              .toList();
      if (!spellings.isEmpty() && !spellings.contains(typed)) {
        results.note(
            "\"%s\" is a new group, because group names are case-sensitive; did you mean \"%s\"?"
                .formatted(typed, spellings.getFirst()));
      }
    }
  }

  private static void disable(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Account user = user(api, input);
    EffectList.run(
        input,
        results,
        query -> api.patch(user.path() + query, Map.of("disabled", true), ""),
        () -> setDisabled(api, user, true, results));
  }

  private static void setDisabled(
      ApiClient api, Account user, boolean isDisabled, ResultPrinter results)
      throws CommandException {
    String done = (isDisabled ? "disabled " : "enabled ") + user.description();
    results.print(
        api.patch(user.path(), Map.of("disabled", isDisabled), ""),
        _ -> List.of(done + api.locationSuffix()));
  }

  private void signOut(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Account user = user(api, input);
    var _ = api.delete(user.path() + "/sessions", "");
    results.print(
        Map.of("signedOut", new Numeral(user.number())),
        "signed out " + user.description() + api.locationSuffix());
  }

  private void reset(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    String mode = input.isOn(REVOKE) ? "?mode=revoke" : "";
    if (input.isOn(RECONNECT)) {
      mode = "?mode=reconnect";
    }
    printInvitation(api.post(user(api, input).path() + "/invitation" + mode, ""), results);
  }

  private void revoke(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Account user = user(api, input);
    String id = keyId(user, user.keys(), "API key", input.at(2));
    var _ = api.delete(user.path() + "/keys/" + ApiClient.segment(id), "");
    results.print(
        Map.of("revoked", id),
        "revoked API key " + id + " of " + user.description() + api.locationSuffix());
  }

  private void removePasskey(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Account user = user(api, input);
    String id = keyId(user, user.passkeys(), "passkey", input.at(2));
    var _ = api.delete(user.path() + "/passkeys/" + ApiClient.segment(id), "");
    results.print(
        Map.of("removed", id),
        "removed passkey " + id + " of " + user.description() + api.locationSuffix());
  }

  private void resetTwoFactor(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Account user = user(api, input);
    var _ = api.delete(user.path() + "/two-factor", "");
    results.print(
        Map.of("reset", new Numeral(user.number())),
        "reset two-factor authentication of " + user.description() + api.locationSuffix());
  }

  private void remove(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Account user = user(api, input);
    EffectList.run(
        input,
        results,
        query -> api.delete(user.path() + query, ""),
        () -> delete(api, user, results));
  }

  private static void delete(ApiClient api, Account user, ResultPrinter results)
      throws CommandException {
    var _ = api.delete(user.path(), "");
    results.print(
        Map.of("removed", new Numeral(user.number())),
        "deleted " + user.description() + api.locationSuffix());
    if (!user.signIn().equals("password")) {
      results.note("their next single sign-on creates a new user; disable a user to keep them out");
    }
  }

  private void recover(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Account user = user(api, input);
    HttpReply invited = api.post(user.path() + "/invitation?mode=recover", "");
    results.note(user.description() + " is enabled and is an admin" + api.locationSuffix());
    if (!user.signIn().equals("password") && !invited.object().containsKey("ssoOnly")) {
      results.note(
          ("the password bypasses single sign-on; remove it later with \"goto users "
                  + (user.signIn().equals("oidc") ? "reset %s -reconnect\"" : "edit %s -revoke\""))
              .formatted(user.number()));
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
    input
        .last(DOMAINS)
        .ifPresent(list ->
            fields.put(
                "domains",
                list.isEmpty()
                    ? null
                    : Stream.of(list.split(",", -1)).map(String::strip).toList()));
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
    String expires = JsonTree.text(user.json(), "invitationExpiresAt");
    if (Boolean.TRUE.equals(user.json().get("ssoOnly"))) {
      results.note(
          "passwords are turned off; %s must sign in with single sign-on before %s"
              .formatted(user.description(), expires));
      return;
    }
    results.note(
        "this link sets the password of %s; it works once and expires at %s"
            .formatted(user.description(), expires));
    if (user.hasTwoFactor()) {
      results.note(
          "it also needs their two-factor code; if they have none, run \"goto users reset-2fa %s\""
              .formatted(user.number()));
    }
  }

  private static void printDetails(HttpReply reply, ResultPrinter results) throws CommandException {
    results.print(reply, _ -> UserReport.details(new Account(reply.object())));
  }
}

package gotourl.cli.access;

import gotourl.access.ApiKey;
import gotourl.audit.AuditAction;
import gotourl.audit.AuditParty;
import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.client.LinkOption;
import gotourl.cli.client.TimeParser;
import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.command.Subcommands;
import gotourl.cli.output.Columns;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.ApiKeyNames;
import gotourl.cli.remote.RemoteAction;
import gotourl.cli.remote.RemoteCommand;
import gotourl.config.Configuration;
import gotourl.config.Precedence;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.json.JsonReader.Numeral;
import gotourl.json.JsonTree;
import gotourl.server.AdminApiKey;
import gotourl.server.DataDirectory;
import gotourl.server.StorageEngine;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * {@code goto secrets}: manages the API keys of a running server. Without a server it can reset the
 * admin secret or generate a value for it.
 */
public final class ApiKeysCommand implements Command {

  private static final CommandOption SCOPES =
      new CommandOption(
          "scopes", "LIST", "comma-separated scopes of the API key: create, read, write, admin");
  private static final CommandOption TAGS =
      new CommandOption("tags", "LIST", "restrict the API key to links with one of these tags");
  private static final CommandOption DOMAINS =
      new CommandOption(
          "domains",
          "LIST",
          "restrict the API key to these domains (DEFAULT for the default domain)");
  private static final CommandOption QUOTA =
      new CommandOption(
          "creations-per-hour",
          "COUNT",
          "maximum number of links that the API key can create per hour");
  private static final CommandOption REVOKED =
      CommandOption.flag("revoked", "list revoked API keys instead of active ones");
  private static final CommandOption EXPIRES =
      new CommandOption(
          "expires-at",
          "TIME",
          "when the API key expires, such as 2027-06-30 (at the end of that day) or 30d");

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "secrets|keys [NAME]",
        Setting.Use.SECRETS,
        "Manages API keys and resets the admin secret.",
        RemoteCommand.EXIT_CODES);
  }

  @Override
  public boolean accepts(CommandInput input) {
    return subcommands().accepts(input);
  }

  @Override
  public CommandInfo fullInfo() {
    return subcommands().addTo(info());
  }

  private interface Action {
    void run(Configuration configuration, CommandInput input, Terminal terminal)
        throws CommandException;
  }

  private Subcommands<Action> subcommands() {
    return new Subcommands<Action>(name(), List.of())
        .add(
            "[list]: lists the API keys of a running server, without their values.",
            remote(this::list))
        .add(
            "new NAME: creates an API key and prints its value, which is shown " + "only once.",
            remote(this::create))
        .shownAs("new NAME -scopes LIST")
        .paragraph(
            "new NAME -scopes LIST -register: registers an existing Shlink API key or YOURLS"
                + " signature. It works only with those two APIs, and cannot have the admin scope.")
        .add(
            "revoke NAME: revokes an API key immediately. NAME must be unique.",
            remote(this::revoke))
        .shownAs("revoke NUMBER or revoke NAME")
        .paragraph(
            "These actions require an API key with the admin scope in GOTO_SECRET_FILE or "
                + "GOTO_SECRET.")
        .add(
            "reset: replaces the admin secret and writes the new one to the file admin-secret"
                + " in the data directory. Stop the server first. Other API keys are not affected.",
            this::reset)
        .add(
            "new: prints a random value for GOTO_ADMIN_SECRET_FILE without " + "storing it.",
            this::generate)
        .shownAs("new (without NAME)")
        .withUsageError(input ->
            input.at(0).equals("revoke")
                ? "\"goto secrets revoke\" requires NUMBER or NAME"
                : "\"goto secrets\" expects list, new [NAME], revoke NUMBER or reset, not "
                    + String.join(" ", input.arguments()));
  }

  private static Action remote(RemoteAction action) {
    return action::connectAndExecute;
  }

  @Override
  public List<CommandOption> options() {
    List<CommandOption> options =
        new ArrayList<>(List.of(SCOPES, TAGS, DOMAINS, QUOTA, EXPIRES, REVOKED));
    options.addAll(CompatibilityApiKeyOptions.ALL);
    options.add(ResultPrinter.JSON);
    return options;
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    if (!input.at(0).equals("new") || input.at(1).isEmpty()) {
      CompatibilityApiKeyOptions.requireNone(input);
    }
    subcommands().select(input).run(configuration, input, terminal);
    return ExitCode.DONE;
  }

  private void generate(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    String secret = ApiKey.random(new SecureRandom()).reveal();
    ResultPrinter.of(terminal, input).print(Map.of("secret", secret), secret);
  }

  private void list(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    boolean revoked = input.isOn(REVOKED);
    results.print(
        api.get("secrets"),
        reply ->
            results.lines(revoked ? revoked(reply.list("revoked")) : table(reply.list("secrets"))));
  }

  private void revoke(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    String number = number(api, input.at(1));
    var _ = api.delete("secrets/" + ApiClient.segment(number), "");
    results.print(Map.of("revoked", new Numeral(number)), "revoked API key " + number);
  }

  /**
   * Resolves a name to the number of the only active API key with that name. A number is returned
   * unchanged.
   */
  private static String number(ApiClient api, String named) throws CommandException {
    if (named.matches("[0-9]{1,10}")) {
      return named;
    }
    List<ApiKeyNames.Named> called = ApiKeyNames.of(api).active(named);
    if (called.size() == 1) {
      return called.getFirst().number();
    }
    throw CommandException.usageError(
        called.isEmpty()
            ? "no API key is named \"" + named + "\"; run \"goto secrets\" to list them"
            : "\"%s\" is the name of %d API keys; specify the number instead: %s"
                .formatted(named, called.size(), numbers(called)));
  }

  private static String numbers(List<ApiKeyNames.Named> secrets) {
    return secrets.stream().map(ApiKeyNames.Named::number).collect(Collectors.joining(" or "));
  }

  private void create(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, @Nullable Object> secret = new LinkedHashMap<>();
    secret.put("name", input.at(1));
    List<String> scopes = LinkOption.items(input.all(SCOPES.name()));
    if (scopes.isEmpty()) {
      throw CommandException.usageError(
          "\"goto secrets new NAME\" requires -scopes: create, read, write or admin");
    }
    secret.put("scopes", scopes);
    input.refuseEmpty(TAGS, DOMAINS);
    for (CommandOption limit : List.of(TAGS, DOMAINS)) {
      if (input.has(limit)) {
        secret.put(limit.name(), LinkOption.items(input.all(limit.name())));
      }
    }
    if (input.has(QUOTA)) {
      secret.put("creationsPerHour", LinkOption.json("-" + QUOTA.name(), input.last(QUOTA).get()));
    }
    TimeParser.read(input, EXPIRES, TimeParser.Meaning.END, results.terminal())
        .ifPresent(time -> secret.put("expiresAt", time));
    List<ApiKeyNames.Named> others = ApiKeyNames.of(api).active(input.at(1));
    secret.putAll(CompatibilityApiKeyOptions.fields(input, results.terminal()));
    HttpReply reply = api.post("secrets", secret);
    boolean isRegistered = input.isOn(CompatibilityApiKeyOptions.REGISTER);
    results.print(
        reply, made -> isRegistered ? List.of() : List.of(JsonTree.text(made.object(), "secret")));
    results.note(
        (isRegistered
                ? "registered API key %s (%s) for the Shlink and YOURLS APIs"
                : "created API key %s (%s); it will not be shown again")
            .formatted(JsonTree.text(reply.object(), "number"), input.at(1)));
    if (!others.isEmpty()) {
      results.note(
          "another API key is also named %s; to revoke it, run \"goto secrets revoke %s\""
              .formatted(input.at(1), others.getLast().number()));
    }
  }

  private static Columns revoked(List<Map<String, @Nullable Object>> secrets) {
    return Columns.headed("number", "name", "created", "revoked")
        .addAll(secrets, "number", "name", "createdAt", "revokedAt");
  }

  private static Columns table(List<Map<String, @Nullable Object>> secrets) {
    String last = secrets.stream().anyMatch(secret -> !onlyFor(secret).isEmpty()) ? "only for" : "";
    secrets.forEach(secret -> secret.put("onlyFor", onlyFor(secret)));
    return Columns.headed(
            "number", "name", "scopes", "per hour", "created", "last used", "expires", last)
        .addAll(
            secrets,
            "number",
            "name",
            "scopes",
            "creationsPerHour",
            "createdAt",
            "lastUsedAt",
            "expiresAt",
            "onlyFor");
  }

  /** Returns the APIs that a key is limited to, or an empty string for an ordinary key. */
  private static String onlyFor(Map<String, @Nullable Object> secret) {
    if (Boolean.TRUE.equals(secret.get("timeLimitedTokens"))) {
      return "Shlink, YOURLS (time-limited tokens)";
    }
    return Boolean.TRUE.equals(secret.get("compatibilityOnly")) ? "Shlink, YOURLS" : "";
  }

  private void reset(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    ResultPrinter results = ResultPrinter.of(terminal, input);
    if (configuration.client().serverSource() == Precedence.FLAG) {
      throw CommandException.usageError(
          "-server cannot be used with \"goto secrets reset\", which works directly on a "
              + "data directory");
    }
    if (configuration.adminSecret().isPresent()) {
      throw new CommandException(
          Setting.ADMIN_SECRET.environmentName()
              + " sets the admin secret; change that variable and restart the server");
    }
    Path directory = configuration.store().directory();
    DataDirectory.requireExisting(directory);
    try (StorageEngine engine = StorageEngine.open(configuration)) {
      String done =
          AdminApiKey.generate(directory, engine.accessServices().keys(), results.terminal());
      engine.audit().by(AuditParty.COMMAND, "").record(AuditAction.KEY_RESET, null, Map.of());
      results.print(Map.of("file", directory.resolve(AdminApiKey.FILE).toString()), done);
    }
  }
}

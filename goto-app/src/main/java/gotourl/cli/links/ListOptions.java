package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.TimeParser;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The options that select and sort links, and the query parameters that they stand for. */
final class ListOptions {

  static final CommandOption GROUP_CODES =
      CommandOption.flag(
          "group-codes",
          "list and count each link once (default); add \"off\" to include each alias and previous code");

  /**
   * The query parameter that selects a page. Its value is the {@code next} field of the previous
   * page.
   */
  static final String CURSOR = "cursor";

  private static final CommandOption CREATED_AFTER =
      new CommandOption(
          "created-after",
          "TIME",
          "only links created at or after this time: 2027-06-30, \"2027-06-30 18:00\", or"
              + " an age such as 12h or 30d");

  private static final CommandOption CREATED_BEFORE =
      new CommandOption("created-before", "TIME", "only links created before this time");

  static final CommandOption ORDER =
      new CommandOption(
          "order",
          "ORDER",
          "sort order: newest (last added first; default), oldest, created (by creation date, which imported "
              + "links keep), clicks (most clicks first, excluding bots), or visits (like clicks, "
              + "but including imported visits)");

  static final CommandOption STATE =
      new CommandOption(
          "state",
          "LIST",
          "only links in these comma-separated states: active, disabled, scheduled, "
              + "expired, used-up, moved or trash");

  private static final CommandOption BROKEN =
      CommandOption.flag("broken", "only links whose destination has failed several checks");

  private static final CommandOption ARCHIVED =
      CommandOption.flag("archived", "only archived links; add \"off\" for all other links");

  private static final CommandOption ANONYMOUS =
      CommandOption.flag(
          "anonymous",
          "only unedited links that were created at /add without an API key or account; add \"off\" for all other links");

  private static final CommandOption AUTHOR =
      new CommandOption(
          "author",
          "AUTHOR",
          "only links last changed by this user or API key, given by number, name or email "
              + "address. Only a number works without the admin scope");

  private static final CommandOption OWNER =
      new CommandOption(
          "owner",
          "OWNER",
          "only links of this owner: an email address, group:NAME, user:ID, me, or none");

  private static final CommandOption MINE =
      CommandOption.flag(
          "mine", "only links that you or your groups own; needs a personal API key");

  private ListOptions() {}

  private static List<CommandOption> filters() {
    return List.of(
        new CommandOption(
            "search",
            "TEXT",
            "only links whose short code, destination, title, note, external ID or tags contain all of these words"),
        new CommandOption(
            "external-id-prefix",
            "ID",
            "only links whose external ID is ID, or begins with ID and a colon"),
        STATE,
        new CommandOption(
            "domain", "HOST", "only links on this domain; use DEFAULT for the default domain"),
        new CommandOption(
            "target-host",
            "HOST",
            "only links with a destination, rule, template or expired URL on this host or its subdomains. A URL stands for its host"),
        new CommandOption("tag", "TAG", "only links with this tag. Can be repeated"),
        new CommandOption(
            "tags-mode", "MODE", "whether links must have any (default) or all of the given tags"),
        OWNER,
        CREATED_AFTER,
        CREATED_BEFORE,
        ORDER,
        new CommandOption(
            "cursor", "TEXT", "continue from the \"next\" value of a previous -json result"));
  }

  /** Returns the options that {@link #parameters} reads. */
  static List<CommandOption> all() {
    return Stream.concat(filters().stream(), Stream.of(MINE, AUTHOR, BROKEN, ARCHIVED, ANONYMOUS))
        .toList();
  }

  /** Returns the options that select links, without sorting or paging. */
  static List<CommandOption> selection() {
    return all().stream()
        .filter(option -> !option.equals(ORDER) && !option.name().equals(CURSOR))
        .toList();
  }

  /** Returns the query parameter for {@link #GROUP_CODES}, or none if the option is not given. */
  static Map<String, List<String>> grouping(CommandInput input) throws CommandException {
    return input.has(GROUP_CODES)
        ? Map.of(GROUP_CODES.apiName(), List.of(String.valueOf(input.isOn(GROUP_CODES))))
        : Map.of();
  }

  static Map<String, List<String>> parameters(ApiClient api, CommandInput input, Terminal terminal)
      throws CommandException {
    Map<String, List<String>> parameters = input.query(filters());
    parameters.computeIfPresent(
        "state",
        (_, lists) -> lists.stream().map(list -> list.replace("trash", "binned")).toList());
    for (CommandOption time : List.of(CREATED_AFTER, CREATED_BEFORE)) {
      TimeParser.read(input, time, TimeParser.Meaning.PAST, terminal)
          .ifPresent(value -> parameters.put(time.apiName(), List.of(value)));
    }
    if (input.isOn(MINE) && parameters.putIfAbsent(OWNER.name(), List.of("mine")) != null) {
      throw CommandException.usageError("-mine cannot be used with -owner");
    }
    if (input.isOn(BROKEN)) {
      parameters.put(BROKEN.name(), List.of("true"));
    }
    for (CommandOption flag : List.of(ARCHIVED, ANONYMOUS)) {
      if (input.has(flag)) {
        parameters.put(flag.name(), List.of(String.valueOf(input.isOn(flag))));
      }
    }
    Optional<String> author = input.last(AUTHOR);
    if (author.isPresent()) {
      parameters.put("author", List.of(authors(api, author.get(), terminal)));
    }
    return parameters;
  }

  /**
   * Resolves a name or an email address to comma-separated author numbers, since several users and
   * API keys may have the same name.
   */
  private static String authors(ApiClient api, String wanted, Terminal terminal)
      throws CommandException {
    if (wanted.matches("[0-9]{1,10}")) {
      return wanted;
    }
    Map<String, String> authors = LinkAuthors.named(api, wanted);
    if (authors.isEmpty()) {
      throw new CommandException(
          "no user or API key is named \""
              + wanted
              + "\"; list them with \"goto users\", \"goto secrets\" or \"goto secrets -revoked\"");
    }
    terminal.printError("-author: " + String.join(", ", authors.values()));
    return String.join(",", authors.keySet());
  }
}

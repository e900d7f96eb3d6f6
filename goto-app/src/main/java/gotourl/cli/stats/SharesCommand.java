package gotourl.cli.stats;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.LinkOption;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.command.Subcommands;
import gotourl.cli.output.Columns;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.cli.remote.RemoteAction;
import gotourl.cli.remote.RemoteCommandGroup;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.document.RelativePeriod;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code goto shares}: lists, creates and revokes the public URLs of statistics. */
public final class SharesCommand extends RemoteCommandGroup {

  private static final String PATH = "shares";
  private static final String USAGE =
      "\"goto shares\" expects \"list\", \"add LINK\", \"add -tag TAG\", \"add -campaign NAME\", \"add -domain HOST\" or \"revoke ID\"";

  private static final CommandOption TAG =
      new CommandOption("tag", "TAG", "share all links with this tag instead of one link");

  private static final CommandOption CAMPAIGN =
      new CommandOption(
          "campaign", "NAME", "share the clicks with this UTM campaign instead of one link");

  private static final CommandOption DOMAIN =
      new CommandOption(
          "domain",
          "HOST",
          "share all links of this domain, or only its part of -tag or -campaign; DEFAULT is the default domain");

  private static final CommandOption DOMAINS =
      new CommandOption(
          "domains",
          "LIST",
          "like -domain, for several domains; defaults to those that you are limited to");

  private static final CommandOption PASSWORD =
      CommandOption.flag("password", "require a password from readers; the command prompts for it");

  private static final CommandOption TITLE =
      new CommandOption("title", "TEXT", "name of the share, and heading of its page");

  private static final CommandOption PERIOD =
      new CommandOption(
          "period",
          "PERIOD",
          "period on which the page opens: "
              + String.join(", ", RelativePeriod.NAMES)
              + ", which move with the calendar, or fixed dates such as 2027-06-01/2027-06-30");

  private static final CommandOption DETAILS =
      CommandOption.flag("details", "add columns with the period and the name, as in a terminal");

  private static final CommandOption CREATORS =
      CommandOption.flag("creators", "add a column with the creator, as in a terminal");

  @Override
  public boolean accepts(CommandInput input) {
    return super.accepts(input)
        && (input.at(1).isEmpty() || !(input.has(TAG) || input.has(CAMPAIGN) || input.has(DOMAIN)));
  }

  @Override
  public CommandInfo info() {
    return clientInfo("shares [LINK|ID]", "Lists, creates and revokes read-only statistics pages.");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return List.of(TAG, CAMPAIGN, DOMAIN, DOMAINS, TITLE, PERIOD, PASSWORD, CREATORS, DETAILS);
  }

  @Override
  public Subcommands<RemoteAction> declare(Subcommands<RemoteAction> table) {
    return table
        .add(
            "[list]: prints the ID, the link, tag, campaign or domain, and the URL of each share.",
            this::list)
        .accepting(List.of(CREATORS, DETAILS))
        .add(
            "add [LINK]: prints a new URL at which anyone can see the click totals. Days use the local time zone (TZ).",
            this::add)
        .accepting(List.of(TAG, CAMPAIGN, DOMAIN, DOMAINS, TITLE, PERIOD, PASSWORD))
        .shownAs("add LINK, add -tag TAG, add -campaign NAME, or add -domain HOST")
        .add("revoke ID: makes the URL of a share invalid.", this::revoke)
        .withUsageError(_ -> USAGE);
  }

  private void list(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    // Scripts rely on the three columns.
    boolean isTerminal = results.terminal().isInteractive().getAsBoolean();
    boolean withCreators = input.isOn(CREATORS) || isTerminal;
    boolean withDetails = input.isOn(DETAILS) || isTerminal;
    results.print(
        api.get(PATH), reply -> results.lines(table(reply.list(PATH), withCreators, withDetails)));
  }

  private void add(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, Object> body = new LinkedHashMap<>();
    input.last(TAG).ifPresent(tag -> body.put("tag", tag));
    input.last(CAMPAIGN).ifPresent(campaign -> body.put("utmCampaign", campaign));
    boolean hasLink = input.arguments().size() > 1;
    if (hasLink && input.at(1).isEmpty()) {
      throw CommandException.usageError("LINK must not be empty");
    }
    int selections = body.size() + (hasLink ? 1 : 0);
    if (selections > 1
        || (selections == 0 && !input.has(DOMAIN) && !input.has(DOMAINS))
        || (hasLink && input.has(DOMAIN))) {
      throw CommandException.usageError(USAGE);
    }
    input.refuseEmpty(DOMAINS);
    input.last(DOMAIN).ifPresent(domain -> body.put("domain", domain));
    if (input.has(DOMAINS)) {
      body.put("domains", LinkOption.items(input.all(DOMAINS.name())));
    }
    input.last(TITLE).ifPresent(name -> body.put("name", name));
    input.last(PERIOD).ifPresent(period -> body.put("period", period));
    if (hasLink) {
      LinkPath link = LinkResolver.resolve(api, input.at(1));
      body.put("shortCode", link.code());
      link.domain().ifPresent(domain -> body.put("domain", domain));
    }
    if (input.isOn(PASSWORD)) {
      body.put("password", results.terminal().readHidden(PASSWORD.name()));
    }
    body.put("zone", ZoneId.systemDefault().getId());
    results.print(
        api.sendJson("POST", PATH, body), reply -> List.of(JsonTree.text(reply.object(), "url")));
  }

  private void revoke(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    String id = input.at(1);
    var _ = api.delete(PATH + "/" + ApiClient.segment(id), "");
    results.print(Map.of("revoked", id), "revoked the share " + id + api.locationSuffix());
  }

  private static Columns table(
      List<Map<String, @Nullable Object>> shares, boolean withCreators, boolean withDetails) {
    Columns columns = new Columns();
    for (Map<String, @Nullable Object> share : shares) {
      List<String> cells =
          new ArrayList<>(
              List.of(JsonTree.text(share, "id"), subject(share), JsonTree.text(share, "url")));
      if (withCreators) {
        cells.add(first(share, "createdByName", "createdBy"));
      }
      if (withDetails) {
        cells.addAll(List.of(JsonTree.text(share, "period"), JsonTree.text(share, "name")));
      }
      columns.add(cells.toArray(String[]::new));
    }
    return columns;
  }

  private static String subject(Map<String, @Nullable Object> share) {
    String subject = first(share, "shortUrl", "shortCode");
    String domains =
        share.get("domains") instanceof List<?> names
            ? names.stream().map(String::valueOf).collect(Collectors.joining(","))
            : JsonTree.text(share, "domain");
    String within = domains.isEmpty() ? "" : " on " + domains;
    if (share.get("utmCampaign") instanceof String campaign) {
      subject = "campaign " + campaign + within;
    } else if (share.get("tag") instanceof String tag) {
      subject = "tag " + tag + within;
    } else if (subject.isEmpty()) {
      subject = "domain " + domains;
    }
    subject += Boolean.TRUE.equals(share.get("hasPassword")) ? " (password)" : "";
    return Boolean.FALSE.equals(share.get("active")) ? subject + " (inactive)" : subject;
  }

  private static String first(Map<String, @Nullable Object> share, String name, String fallback) {
    return share.get(name) instanceof String value ? value : JsonTree.text(share, fallback);
  }
}

package gotourl.cli.stats;

import gotourl.cli.client.ApiClient;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.Columns;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.cli.remote.RemoteCommand;
import gotourl.cli.stats.ColumnChart.Characters;
import gotourl.click.Click;
import gotourl.click.Dimension;
import gotourl.click.ExpiredVisits;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import gotourl.link.ranking.TagClicks;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code goto stats}: shows the clicks on links of a running server, with a chart. */
public final class StatsCommand extends RemoteCommand {

  /** The default width for pipes, files and terminals of unknown size. */
  private static final int DEFAULT_WIDTH = 80;

  /** The minimum width at which the chart and tables are readable. */
  private static final int MIN_WIDTH = 30;

  private static final CommandOption TAG =
      new CommandOption("tag", "TAG", "show clicks on all links with this tag");
  private static final CommandOption DOMAIN =
      new CommandOption(
          "domain", "HOST", "show clicks on this domain; use DEFAULT for the default domain");
  private static final CommandOption ORPHANS =
      CommandOption.flag("orphans", "show visits that did not match any link");

  private static final CommandOption BY =
      new CommandOption(
          "by",
          "LIST",
          "break clicks down by these comma-separated dimensions: "
              + String.join(", ", TagClicks.BREAKDOWNS));
  private static final CommandOption TOP =
      new CommandOption(
          "top", "COUNT", "number of values to list for each dimension (default: 10)");
  private static final CommandOption BOTS =
      new CommandOption(
          "bots",
          "WORD",
          "how to treat bot clicks: \"exclude\" (default), \"include\" or \"only\"");
  private static final CommandOption ONLY =
      new CommandOption(
          "only",
          "NAME=LIST",
          "only clicks with one of these values, such as country=DE,AT. Can be repeated");
  private static final CommandOption COMPARE =
      CommandOption.flag(
          "compare",
          "show how each link, source, campaign and country has changed from the previous period");

  private static final CommandOption EXACT =
      CommandOption.flag(
          "exact", "if a cluster would estimate or refuse, count in a job, which can take minutes");

  /** The default number of rows per table, chosen so that all tables fit on one screen. */
  private static final int DEFAULT_ROWS = 5;

  // The dimensions by which the clicks are broken down by default.
  private static final String BY_OF_A_LINK =
      "referrer,country,browser,system,device,source,channel,utmCampaign";
  private static final String BY_OF_ALL = "link,referrer,country,source,channel,utmCampaign";
  private static final String BY_OF_ORPHANS = BY_OF_ALL + ",path";

  @Override
  public boolean accepts(CommandInput input) {
    return input.isEmpty() || !(input.has(ORPHANS) || input.has(TAG));
  }

  @Override
  public CommandInfo info() {
    return clientInfo(
        "stats [LINK]",
        "Shows click statistics for one link or all links.",
        LinkResolver.HELP,
        "Without LINK, it shows the clicks on all links and lists the top links.",
        "Days use the local time zone (TZ). \"Before\" refers to the previous "
            + "period. Changes compare equal elapsed times. "
            + "Each visitor is counted once per UTC day.");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return Stream.concat(
            StatsPeriod.options().stream(),
            Stream.of(BY, TOP, COMPARE, BOTS, ONLY, TAG, DOMAIN, ORPHANS, EXACT))
        .toList();
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, List<String>> parameters = new LinkedHashMap<>();
    StatsPeriod period = new StatsPeriod(InstantSource.system(), ZoneId.systemDefault());
    parameters.putAll(period.read(input, results.terminal()));
    parameters.put(BY.name(), List.of(defaultBreakdowns(input)));
    parameters.putAll(input.query(List.of(BY, TOP, BOTS)));
    parameters.putAll(only(input));
    if (input.isOn(COMPARE)) {
      parameters.put(COMPARE.name(), List.of("true"));
    }
    String subject = subject(api, input, parameters);
    StatsRequest request =
        new StatsRequest(api, results, input.isOn(EXACT), LockSupport::parkNanos);
    results.print(
        request.send(parameters),
        reply -> {
          StatsResponse response = StatsResponse.of(reply);
          Map<String, @Nullable Object> link = link(api, parameters);
          StatsLabels labels =
              StatsLabels.of(link, destinations(api, parameters, response, results));
          List<String> lines =
              new ArrayList<>(report(subject, labels, input, results.terminal()).lines(response));
          if (Boolean.TRUE.equals(reply.object().get("incomplete"))) {
            lines.add("");
            lines.add("The counts may be too low, because a day had more than 256 campaigns.");
          }
          // Imported visits have no dates, so they cannot be part of any time range.
          long imported = JsonTree.count(link, "importedVisits");
          if (imported > 0) {
            lines.add("");
            lines.add("Not included: " + Columns.grouped(imported) + " recorded before the import");
          }
          return lines;
        });
    if (!input.isOn(ORPHANS)
        && input.last(BY).filter(by -> by.contains(ExpiredVisits.API_NAME)).isPresent()) {
      results.note(
          "expiredLink is empty without -orphans. To list the inactive links that were visited, use goto stats -orphans -by expiredLink.");
    }
  }

  /** Returns the fields of the selected link, or none if the selection is not a single link. */
  private static Map<String, @Nullable Object> link(
      ApiClient api, Map<String, List<String>> parameters) throws CommandException {
    return parameters.containsKey("code")
        ? api.get(linkPath(parameters).path()).object()
        : new LinkedHashMap<>();
  }

  private static LinkPath linkPath(Map<String, List<String>> parameters) {
    return new LinkPath(
        parameters.getOrDefault("code", List.of()).getFirst(),
        Optional.ofNullable(parameters.get(DOMAIN.name())).map(List::getFirst));
  }

  /**
   * Parses the {@code -only} filters. A filter can list several values, and a click must have one
   * of them to match.
   */
  private static Map<String, List<String>> only(CommandInput input) throws CommandException {
    Map<String, List<String>> parameters = new LinkedHashMap<>();
    for (String text : input.all(ONLY.name())) {
      int equals = text.indexOf('=');
      String name = text.substring(0, Math.max(0, equals));
      Optional<Dimension> dimension = Dimension.fromApiName(name);
      if (dimension.isEmpty() || dimension.get() == Dimension.LINK) {
        throw CommandException.usageError(
            ("-only: \"%s\" must have the form NAME=LIST, such as country=DE,AT; NAME is "
                    + "any -by dimension except link and tag")
                .formatted(text));
      }
      if (dimension.get().mayContainCommas() && parameters.containsKey(name)) {
        throw CommandException.usageError("-only: " + name + " can be given only once");
      }
      parameters.merge(
          name,
          List.of(text.substring(equals + 1)),
          (one, other) -> List.of(one.getFirst() + "," + other.getFirst()));
    }
    return parameters;
  }

  /** Adds the parameters that select links, and returns a description of the selection. */
  private static String subject(
      ApiClient api, CommandInput input, Map<String, List<String>> parameters)
      throws CommandException {
    List<String> subjects = new ArrayList<>();
    Optional<String> domain = input.last(DOMAIN);
    if (!input.isEmpty()) {
      LinkPath link = LinkResolver.resolve(api, input.first());
      if (domain.isPresent() && link.domain().isPresent()) {
        throw CommandException.usageError(
            "-domain cannot be used because " + input.first() + " already includes a domain");
      }
      domain = domain.or(link::domain);
      parameters.put("code", List.of(link.code()));
      subjects.add(link.code());
    }
    for (String tag : input.all(TAG.name())) {
      parameters.put(TAG.name(), List.of(tag));
      subjects.add("all links with the tag " + tag);
    }
    if (input.isOn(ORPHANS)) {
      parameters.put(ORPHANS.name(), List.of("true"));
      subjects.add("visits that matched no link");
    }
    if (subjects.size() > 1) {
      throw CommandException.usageError(
          "specify only one of LINK, -tag and -orphans, and at most one tag");
    }
    domain.ifPresent(host -> parameters.put(DOMAIN.name(), List.of(host)));
    List<String> filters = new ArrayList<>();
    only(input).forEach((name, values) -> filters.add(name + "=" + values.getFirst()));
    return (subjects.isEmpty() ? "all links" : subjects.getFirst())
        + domain.map(host -> " at " + host).orElse("")
        + (filters.isEmpty() ? "" : " (only " + String.join(" and ", filters) + ")");
  }

  private static String defaultBreakdowns(CommandInput input) throws CommandException {
    if (input.isOn(ORPHANS)) {
      return BY_OF_ORPHANS;
    }
    return input.isEmpty() ? BY_OF_ALL : BY_OF_A_LINK;
  }

  /**
   * Requests the destinations of a link that has clicks on rules. The report works without them.
   */
  private static Map<String, @Nullable Object> destinations(
      ApiClient api,
      Map<String, List<String>> parameters,
      StatsResponse response,
      ResultPrinter results) {
    String name = Dimension.RULE.apiName();
    StatsResponse.Breakdown rules = response.by().get(name);
    Map<String, List<String>> selection = new LinkedHashMap<>(parameters);
    selection.keySet().removeAll(Set.of(BY.name(), TOP.name(), COMPARE.name(), "interval"));
    try {
      if (rules != null
          && parameters.containsKey("code")
          && (parameters.containsKey(name)
              || rules.others() > 0
              || rules.values().stream()
                  .anyMatch(rule -> !Set.of("", Click.OWN_TARGET).contains(rule.value())))) {
        return api.get(ApiClient.STATS + "/destinations" + ApiClient.query(selection)).object();
      }
    } catch (CommandException failure) {
      results.note("Earlier destinations are not shown: " + failure.getMessage());
    }
    return new LinkedHashMap<>();
  }

  private static StatsReport report(
      String subject, StatsLabels labels, CommandInput input, Terminal terminal) {
    String bots = input.last(BOTS).orElse("");
    boolean isDetailed = input.has(BY) || input.has(TOP);
    int columns = terminal.columns().getAsInt();
    String counted =
        switch (bots) {
          case "include" -> "clicks including bots";
          case "only" -> "clicks by bots";
          default -> "clicks by people";
        };
    return new StatsReport(
        subject,
        counted,
        !bots.equals("only"),
        labels,
        !input.has(BY),
        isDetailed ? Integer.MAX_VALUE : DEFAULT_ROWS,
        columns == 0 ? DEFAULT_WIDTH : Math.max(MIN_WIDTH, columns),
        terminal.canShow(Characters.BLOCKS.all()) ? Characters.BLOCKS : Characters.ASCII);
  }
}

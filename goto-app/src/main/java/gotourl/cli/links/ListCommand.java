package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.Columns;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LimitOption;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code goto list}: lists the links of a running server, page by page. */
public final class ListCommand extends RemoteCommand {

  private static final String SEARCH_EXACT = "searchExact";

  private static final String WORD_SEARCH =
      "older links were searched only by code, tag and the beginnings of words, "
          + "so there may be more matches";

  private static final String IMPORTED_VISITS =
      "imported visits are not counted; use -order visits to include them";

  private static final String INEXACT_ORDER =
      "only the top links are sorted, and the others follow newest first; "
          + "use a filter such as -tag for an exact order";

  /** The server's maximum page size. */
  private static final int MAX_PAGE = 1_000;

  private static final String BY_CLICKS = "clicks";
  private static final String BY_VISITS = "visits";

  private static final CommandOption LIMIT =
      new CommandOption(
          "limit",
          "COUNT",
          "maximum number of links, or \"all\" (default: 100 for a table on a terminal, otherwise all)");

  private static final CommandOption COUNT =
      CommandOption.flag("count", "print only the number of matching links");

  private static final CommandOption URLS =
      CommandOption.flag("urls", "print only the short URLs, as input for goto edit -");

  @Override
  public CommandInfo info() {
    return clientInfo("list|ls", "Lists links, newest first.");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return Stream.concat(
            ListOptions.all().stream(), Stream.of(LIMIT, COUNT, URLS, ListOptions.GROUP_CODES))
        .toList();
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    boolean isForPeople = results.isTextOnTerminal() && !input.isOn(URLS);
    int limit = LimitOption.read(input, LIMIT, isForPeople);
    Map<String, List<String>> parameters = ListOptions.parameters(api, input, results.terminal());
    // A command that reads the URLs from the trash would fail on the codes of a link that it has
    // already deleted.
    if (input.isOn(URLS)
        && input.last(ListOptions.STATE).filter(list -> list.contains("moved")).isEmpty()) {
      parameters.put(ListOptions.GROUP_CODES.apiName(), List.of("true"));
    }
    parameters.putAll(ListOptions.grouping(input));
    if (isForPeople) {
      parameters.put("partialUrl", List.of("true"));
    }
    if (input.isOn(COUNT)) {
      printCount(api, parameters, results);
    } else {
      printLinks(api, parameters, input, limit, results);
    }
  }

  private static void printCount(
      ApiClient api, Map<String, List<String>> parameters, ResultPrinter results)
      throws CommandException {
    // The count depends on neither, and some orders are slow in a cluster.
    parameters.remove(ListOptions.ORDER.name());
    parameters.remove(ListOptions.CURSOR);
    parameters.put("limit", List.of("1"));
    parameters.put("total", List.of("true"));
    Map<String, @Nullable Object> page = api.get("links" + ApiClient.query(parameters)).object();
    long total = JsonTree.count(page, "total");
    boolean isExact = page.get("totalExact") instanceof Boolean exact && exact;
    results.print(
        new TreeMap<>(Map.of("total", total, "totalExact", isExact)), Long.toString(total));
    if (!isExact) {
      results.note(
          page.containsKey(SEARCH_EXACT)
              ? WORD_SEARCH
              : "counting reached its time limit, so there may be more links");
    }
  }

  private static void printLinks(
      ApiClient api,
      Map<String, List<String>> parameters,
      CommandInput input,
      int limit,
      ResultPrinter results)
      throws CommandException {
    String order = input.last(ListOptions.ORDER).orElse("");
    boolean printsUrls = input.isOn(URLS);
    // Scripts rely on a single code in the first column.
    boolean namesOtherCodes = results.isTextOnTerminal();
    if (!results.json()) {
      parameters.put("fields", List.of(fields(printsUrls, order)));
    }
    Set<String> notes = new HashSet<>();
    HttpReply last =
        api.readPages(
            "links",
            "links",
            parameters,
            MAX_PAGE,
            limit,
            page -> {
              Map<String, @Nullable Object> members = page.object();
              List<Map<String, @Nullable Object>> links = JsonTree.objects(members.get("links"));
              results.print(
                  page,
                  _ ->
                      printsUrls
                          ? urls(links)
                          : results.lines(table(links, order, namesOtherCodes)));
              if (order.equals(BY_CLICKS)
                  && links.stream().anyMatch(link -> importedVisits(link) > 0)) {
                notes.add(IMPORTED_VISITS);
              }
              noteBlocked(links, results);
              if (members.containsKey(SEARCH_EXACT)) {
                notes.add(WORD_SEARCH);
              }
              if (Boolean.FALSE.equals(members.get("orderExact"))) {
                notes.add(INEXACT_ORDER);
              }
            });
    Stream.of(IMPORTED_VISITS, WORD_SEARCH, INEXACT_ORDER)
        .filter(notes::contains)
        .forEach(results::note);
    if (!last.next().isEmpty()) {
      results.note("more links exist; use -limit COUNT or -limit all to see them");
    }
  }

  /** Returns the fields of a link that the text and its notes need. */
  private static String fields(boolean printsUrls, String order) {
    String forNotes = "shortCode,blockedTargets," + (hasClicks(order) ? "importedVisits," : "");
    if (printsUrls) {
      return forNotes + "shortUrl";
    }
    return forNotes
        + "createdAt,state,longUrl,movedTo,title,aliases,formerCodes"
        + (hasClicks(order) ? ",clicks" : "");
  }

  private static boolean hasClicks(String order) {
    return order.equals(BY_CLICKS) || order.equals(BY_VISITS);
  }

  private static List<String> urls(List<Map<String, @Nullable Object>> links) {
    return links.stream().map(link -> JsonTree.text(link, "shortUrl")).toList();
  }

  /**
   * Builds the table. A leading click column is added only when sorting by clicks or visits,
   * because scripts rely on the default columns.
   */
  private static Columns table(
      List<Map<String, @Nullable Object>> links, String order, boolean namesOtherCodes) {
    Columns columns = new Columns();
    int widest = links.stream().mapToInt(link -> clicks(link, order).length()).max().orElse(0);
    for (Map<String, @Nullable Object> link : links) {
      List<String> cells =
          List.of(
              JsonTree.text(link, "shortCode") + (namesOtherCodes ? otherCodes(link) : ""),
              Columns.date(link.get("createdAt")),
              JsonTree.text(link, "state"),
              link.get("movedTo") == null
                  ? JsonTree.text(link, "longUrl")
                  : "-> " + JsonTree.text(link, "movedTo"),
              JsonTree.text(link, "title"));
      Stream<String> clicks =
          hasClicks(order) ? Stream.of(Columns.right(clicks(link, order), widest)) : Stream.empty();
      columns.add(Stream.concat(clicks, cells.stream()).toArray(String[]::new));
    }
    return columns;
  }

  private static String otherCodes(Map<String, @Nullable Object> link) {
    List<String> codes =
        Stream.of("aliases", "formerCodes")
            .flatMap(
                name -> link.get(name) instanceof List<?> list ? list.stream() : Stream.empty())
            .map(String::valueOf)
            .toList();
    return codes.isEmpty() ? "" : " (" + String.join(", ", codes) + ")";
  }

  /** Names the links whose state does not show that they fail to redirect. */
  private static void noteBlocked(
      List<Map<String, @Nullable Object>> links, ResultPrinter results) {
    List<String> codes =
        links.stream()
            .filter(link -> link.containsKey("blockedTargets"))
            .map(link -> JsonTree.display(link.get("shortCode")))
            .toList();
    if (!codes.isEmpty()) {
      results.note("the server blocks a destination of these links: " + String.join(", ", codes));
    }
  }

  private static String clicks(Map<String, @Nullable Object> link, String order) {
    if (!(link.get("clicks") instanceof Map<?, ?> counts)) {
      return "";
    }
    long people = JsonTree.count(counts, "total") - JsonTree.count(counts, "bots");
    long imported = order.equals(BY_VISITS) ? importedVisits(link) : 0;
    return Columns.grouped(people + Math.min(imported, Long.MAX_VALUE - people));
  }

  private static long importedVisits(Map<String, @Nullable Object> link) {
    return JsonTree.count(link, "importedVisits");
  }
}

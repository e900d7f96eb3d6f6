package gotourl.sequence;

import static gotourl.sequence.Mismatch.expect;

import de.siegmar.fastcsv.reader.CsvReader;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks that every list, count and report shows each link once, with all its clicks. */
record CountChecks(Server server, Model model) {
  private static final String LIST = "links?total=true&limit=1000";

  /** Checks the numbers of links, which do not depend on clicks. */
  void checkLinkCounts() {
    checkList("", _ -> true);
    Map<String, Integer> listed = new TreeMap<>();
    for (Json tag : server.get("tags").objects("tags")) {
      listed.put(tag.text("name"), tag.number("links"));
    }
    Map<String, Integer> expected = new TreeMap<>();
    for (String tag : model.tags) {
      expected.put(tag, (int) listed().filter(link -> link.content().tags().contains(tag)).count());
    }
    expect("the links per tag", listed, expected);
  }

  /**
   * Checks that the filters match each link by its current content, and not by values that it had
   * earlier.
   */
  void checkFilters() {
    checkList("&archived=true", link -> link.content().isArchived());
    checkList("&archived=false", link -> !link.content().isArchived());
    for (String host : Generator.TARGET_HOSTS) {
      checkList("&search=" + host, link -> link.content().target().contains(host));
      checkList(
          "&targetHost=" + host,
          link ->
              link.content().target().contains(host) || link.content().variant().contains(host));
    }
    for (String tag : model.tags) {
      checkList("&tag=" + tag, link -> link.content().tags().contains(tag));
    }
  }

  /** Checks that the limited user gets the links that are now in their domain, with all clicks. */
  void checkLimitedUser() {
    Predicate<ModelLink> isVisible = link -> link.url.domain() == Domain.SHOP;
    checkPage("the limited user's list", server.getAsLimitedUser(LIST).json(), isVisible);
    expect(
        "the clicks in the limited user's export",
        server.getAsLimitedUser("export?form=clicks").body().lines().count(),
        model.links.stream().filter(isVisible).mapToLong(link -> link.clicks).sum());
  }

  void checkClicks() {
    checkRanking();
    checkTopLinks();
    model.links.stream().filter(link -> link.clicks > 0).forEach(this::checkStatistics);
    for (int number = 0; number < server.shareTokens.size(); number++) {
      ModelLink link = model.sharedLink(number).orElse(null);
      if (link != null) {
        Json shared = server.getShared(server.shareTokens.get(number)).json();
        expect("the shared statistics of " + link, shared.number("clicks"), link.clicks);
      }
    }
  }

  private void checkStatistics(ModelLink link) {
    String query = "code=" + link.url.code() + "&domain=" + link.url.domain().apiName();
    Json statistics = server.get("stats?interval=month&" + query);
    expect("the statistics of " + link, statistics.number("clicks"), link.clicks);
  }

  private void checkRanking() {
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (Json row : checkList("&order=clicks", _ -> true)) {
      counts.put(row.text("shortUrl"), row.object("clicks").number("total"));
    }
    listed()
        .forEach(link ->
            expect(
                "the clicks of " + link, counts.getOrDefault(link.url.shortUrl(), 0), link.clicks));
    expect(
        "the order of the list by clicks",
        List.copyOf(counts.values()),
        counts.values().stream().sorted(Comparator.reverseOrder()).toList());
  }

  private void checkTopLinks() {
    Map<String, Integer> listed = new TreeMap<>();
    Json byLink = server.get("stats?interval=month&by=link&top=100").object("by").object("link");
    for (Json row : byLink.objects("values")) {
      // Rows without a short URL are skipped, because they belong to permanently deleted links.
      if (!row.text("shortUrl").isEmpty()
          && listed.put(row.text("shortUrl"), row.number("clicks")) != null) {
        throw new Mismatch("the top links have two rows for " + row.text("shortUrl"));
      }
    }
    Map<String, Integer> expected = new TreeMap<>();
    model.links.stream()
        .filter(link -> link.clicks > 0)
        .forEach(link -> expected.put(link.url.shortUrl(), link.clicks));
    expect("the top links", listed, expected);
  }

  /** Checks that a list has one row for each matching link, and returns the rows. */
  private List<Json> checkList(String query, Predicate<ModelLink> matches) {
    return checkPage(LIST + query, server.get(LIST + query), matches);
  }

  private List<Json> checkPage(String name, Json page, Predicate<ModelLink> matches) {
    List<Json> rows = page.objects("links");
    List<String> expected =
        listed().filter(matches).map(link -> link.url.shortUrl()).sorted().toList();
    List<String> urls = rows.stream().map(row -> row.text("shortUrl")).sorted().toList();
    expect("the rows of " + name, urls, expected);
    expect("the total of " + name, page.number("total"), expected.size());
    return rows;
  }

  private Stream<ModelLink> listed() {
    return model.links.stream().filter(link -> !link.isTrashed());
  }

  /** Checks that a CSV export has one row for each link outside the trash, with its clicks. */
  static void checkCsv(String file, Model model) {
    expect(
        "the clicks in the CSV export",
        CsvReader.builder().ofNamedCsvRecord(file).stream()
            .map(row -> row.getField("shortUrl") + " " + row.getField("clicks"))
            .sorted()
            .toList(),
        model.inCsv().stream().map(row -> row.url.shortUrl() + " " + row.clicks).sorted().toList());
  }
}

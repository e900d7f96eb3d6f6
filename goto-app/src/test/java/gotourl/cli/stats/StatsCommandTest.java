package gotourl.cli.stats;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.cli.Main;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.support.FakeStatistics;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the output of {@code goto stats}, and the requests that it sends. */
class StatsCommandTest {

  private static final String SECRET = ApiKey.random(new Random(5)).reveal();

  private static final String PERIODS =
      IntStream.rangeClosed(1, 14)
          .mapToObj(day ->
              "{\"from\":\"2026-12-%02dT00:00:00+01:00\",\"clicks\":%d,\"visitors\":1}"
                  .formatted(day, day == 9 ? 1_200 : day * 10))
          .collect(Collectors.joining(","));

  private static final String WHOLE_RANGES =
      """
      "comparison":{"current":{"from":"2026-12-01T00:00:00+01:00","to":"2026-12-15T00:00:00+01:00",\
      "clicks":2160,"bots":56,"uniqueVisitors":800},\
      "previous":{"from":"2026-11-17T00:00:00+01:00","to":"2026-12-01T00:00:00+01:00",\
      "clicks":1800,"bots":0,"uniqueVisitors":1000}}\
      """;

  private static final String ANSWER =
      """
      {"from":"2026-12-01T00:00:00+01:00","to":"2026-12-15T00:00:00+01:00","zone":"Europe/Berlin",\
      "interval":"day","clicks":2160,"bots":56,"uniqueVisitors":800,\
      "clicksWithoutVisitor":0,"visitorsEstimated":false,\
      "previous":{"from":"2026-11-17T00:00:00+01:00","to":"2026-12-01T00:00:00+01:00"},\
      %s,"periods":[%s],\
      "by":{"referrer":{"values":[{"value":"","clicks":1500},{"value":"news.example","clicks":600}],\
      "others":60},\
      "country":{"values":[{"value":"DE","clicks":2155},{"value":"","clicks":5}],"others":0},\
      "device":{"values":[{"value":"mobile","clicks":2160}],"others":0}}}\
      """
          .formatted(WHOLE_RANGES, PERIODS);

  private static final String NO_CLICKS =
      """
      {"from":"2026-12-01T00:00:00+01:00","to":"2026-12-02T00:00:00+01:00","zone":"Europe/Berlin",\
      "interval":"hour","clicks":0,"bots":0,"uniqueVisitors":0,\
      "previous":{"from":"2026-11-30T00:00:00+01:00","to":"2026-12-01T00:00:00+01:00"},\
      "comparison":{"current":{"from":"2026-12-01T00:00:00+01:00","to":"2026-12-02T00:00:00+01:00"},\
      "previous":{"from":"2026-11-30T00:00:00+01:00","to":"2026-12-01T00:00:00+01:00"}},\
      "periods":[{"from":"2026-12-01T00:00:00+01:00","clicks":0}],\
      "by":{"referrer":{"values":[],"others":0}}}\
      """;

  private static Output exchange(FakeStatistics server, String... words) {
    return CliTestServer.runAgainst(server.url(), SECRET, "", words);
  }

  private static FakeStatistics answering(String answer) {
    return FakeStatistics.start(SECRET, Map.of("/stats", answer, "/links/docs", "{}"));
  }

  @Test
  void aBreakdownByExpiredLinkNamesTheOptionThatItNeeds() {
    try (FakeStatistics server = answering(NO_CLICKS)) {
      Output said = exchange(server, "stats", "-by", "country,expiredLink");

      assertThat(said.code()).isZero();
      assertThat(said.out()).isEqualTo(exchange(server, "stats", "-by", "country").out());
      assertThat(said.err()).singleElement().asString().contains("-orphans -by expiredLink");
      assertThat(exchange(server, "stats", "-orphans", "-by", "expiredLink").err()).isEmpty();
    }
  }

  @Test
  void theClicksOfALinkAreShownAsAChart() {
    try (FakeStatistics server = answering(ANSWER)) {
      Output said = exchange(server, "stats", "docs");
      assertThat(said.err()).isEmpty();
      assertThat(String.join("\n", said.out()))
          .isEqualTo(
              """
              docs, 2026-12-01 to 2026-12-14 (Europe/Berlin)

              2,160  clicks by people  +20%  1,800 before
                800  visitors          -20%  1,000 before
                 56  clicks by bots              0 before

              1,200 ┤                                        ████
                    │                                        ████
                    │                                        ████
                    │                                        ████
                600 ┤                                        ████
                    │                                        ████
                    │                                        ████
                    │▁▁▁▁ ▁▁▁▁ ▂▂▂▂ ▂▂▂▂ ▃▃▃▃ ▃▃▃▃ ▄▄▄▄ ▄▄▄▄ ████ ▅▅▅▅ ▆▆▆▆ ▆▆▆▆ ▇▇▇▇ ▇▇▇▇
                  0 ┼──────────────────────────────────────────────────────────────────────
                     1 Dec     3 Dec     5 Dec     7 Dec     9 Dec     11 Dec    13 Dec

              Peak day: 1,200 (2026-12-09)

              Referrers                                 Countries
              (none or unknown)          1,500   69%    DE Germany                 2,155  100%
              news.example                 600   28%    (unknown)                      5   <1%
              (others)                      60    3%

              Devices
              mobile                     2,160  100%

              Each visitor is counted once per UTC day.\
              """);
    }
  }

  @Test
  void comparedRowsShowTheirChangeIfItIsKnown() {
    String sources =
        """
        "source":{"values":[{"value":"X","clicks":30,"comparison":{"current":30,"previous":40}},\
        {"value":"Bing","clicks":20,"comparison":{"current":20,"previous":0}},\
        {"value":"mail","clicks":10}],"others":0}\
        """;
    String estimate = answerWith(sources).replaceFirst("\\{", "{\"estimate\":\"aggregates\",");
    try (FakeStatistics exact = answering(answerWith(sources));
        FakeStatistics estimated = answering(estimate)) {
      assertThat(String.join("\n", exchange(exact, "stats", "-compare").out()))
          .containsPattern("X +30 +1%  -25% .*\nBing +20 +1%   new .*\nmail +10 +<1% {7}");
      assertThat(String.join("\n", exchange(estimated, "stats", "-compare").out()))
          .contains("~-25%");
    }
    try (FakeStatistics first = answering(answerWith(sources).replace("1800", "0"))) {
      assertThat(exchange(first, "stats", "-compare").out())
          .noneMatch(line -> line.contains(" new"));
    }
  }

  /** Returns the sample response with these additional breakdowns. */
  private static String answerWith(String... breakdowns) {
    return ANSWER.replaceFirst(
        "}}$", Matcher.quoteReplacement("," + String.join(",", breakdowns) + "}}"));
  }

  /** Returns a breakdown in which all clicks have the same value. */
  private static String by(String name, String value) {
    return "\"%s\":{\"values\":[{\"value\":\"%s\",\"clicks\":2160}],\"others\":0}"
        .formatted(name, value);
  }

  private static List<String> report(String answer, String... words) {
    String link = "{\"rules\":[{\"longUrl\":\"https://a.example/\"}],\"ruleIds\":[\"0a1b2c3d\"]}";
    try (FakeStatistics server =
        FakeStatistics.start(
            SECRET, Map.of("/stats", answer, "/links/docs", link, "/stats/destinations", "{}"))) {
      Output output = exchange(server, words);
      assertThat(output.err()).isEmpty();
      return output.out();
    }
  }

  @Test
  void sourcesAndChannelsAreShown() {
    String answer =
        answerWith(by("source", "Facebook"), by("channel", "social"), by("utmCampaign", ""));
    assertThat(report(answer, "stats", "docs"))
        .containsSequence(
            "Sources                                   Channels",
            "Facebook                   2,160  100%    social                     2,160  100%")
        .noneMatch(line -> line.contains("UTM campaigns"));
  }

  @Test
  void campaignsAndPathsAreShownIfThereAreAny() {
    String answer = answerWith(by("utmCampaign", "Spring"), by("path", "unknown\\u001b[2J"));
    assertThat(report(answer, "stats", "-orphans"))
        .anyMatch(line -> line.startsWith("Spring "))
        .contains("UTM campaigns", "Unknown paths")
        .noneMatch(line -> line.contains("\u001b"));
    assertThat(report(answerWith(by("utmCampaign", "")), "stats", "-by=utmCampaign"))
        .anyMatch(line -> line.contains("UTM campaigns"));
  }

  @Test
  void titlesFollowTheColumnsOfTheTopLinks() {
    String links =
        """
        "link":{"values":[\
        {"value":"sale","shortUrl":"http://a.example/sale","title":"Winter sale","clicks":1440},\
        {"value":"docs","shortUrl":"http://a.example/docs","title":null,"clicks":720}],"others":0}\
        """;
    assertThat(report(answerWith(links), "stats"))
        .containsSequence(
            "Links", "sale   1,440   67%  ██████████  Winter sale", "docs     720   33%  █████");
  }

  @Test
  void aCampaignIsNotMistakenForAKindOfOrphanVisit() {
    assertThat(report(answerWith(by("utmCampaign", "base")), "stats"))
        .contains("UTM campaigns")
        .doesNotContain("Reasons");
  }

  @Test
  void rulesAreNamedByTheirTargetsAndTagsHaveATable() {
    String answer = answerWith(by("rule", "0a1b2c3d"), by("tag", ""));
    assertThat(String.join("\n", report(answer, "stats", "docs", "-by=rule,tag")))
        .contains("Rules", "0a1b2c3d https://a.exa", "Tags", "(no tag)");
  }

  @Test
  void anEndedTestIsShownWithItsDestinations() {
    String destinations =
        """
        {"rules":[{"id":"0a1b2c3d","longUrl":"tel:12"}],"defaults":[\
        {"longUrl":null,"variant":false,"current":false,"clicks":1},\
        {"longUrl":"tel:11","variant":true,"current":false,"clicks":3},\
        {"longUrl":"tel:12","variant":false,"current":true,"clicks":5}]}\
        """;
    assertThat(String.join("\n", rulesWith(destinations).out()).replaceAll(" +", " "))
        .doesNotContain("no rule matched")
        .containsSubsequence(
            "default tel:12 5",
            "0a1b2c3d (earlier) tel:12 4",
            "default (A/B test) tel:11 3",
            "default (earlier) 1");
  }

  @Test
  void rulesAreListedEvenIfTheirDestinationsCannotBeLoaded() {
    Output said = rulesWith("{ broken");
    assertThat(String.join("\n", said.out())).contains("default (no rule matched)", "0a1b2c3d");
    assertThat(said.err()).singleElement().asString().contains("Earlier destinations");
  }

  private static Output rulesWith(String destinations) {
    String rules =
        """
        "rule":{"values":[{"value":"default","clicks":9},{"value":"0a1b2c3d","clicks":4}],"others":0}\
        """;
    Map<String, String> answers =
        Map.of(
            "/stats", answerWith(rules), "/links/docs", "{}", "/stats/destinations", destinations);
    try (FakeStatistics server = FakeStatistics.start(SECRET, answers)) {
      return exchange(server, "stats", "docs", "-by=rule");
    }
  }

  @Test
  void countsThatMayBeTooLowAreMarked() {
    assertThat(report(ANSWER.replace("\"periods\"", "\"incomplete\":true,\"periods\""), "stats"))
        .endsWith("The counts may be too low, because a day had more than 256 campaigns.");
  }

  /** Returns the sample response with a comparison whose ranges end at the given local times. */
  private static String comparing(String end, int clicks, String previousEnd) {
    String comparison =
        """
        "comparison":{"current":{"from":"2026-12-01T00:00:00+01:00","to":"%s:00+01:00",\
        "clicks":%d,"bots":56,"uniqueVisitors":800},\
        "previous":{"from":"2026-11-17T00:00:00+01:00","to":"%s:00+01:00",\
        "clicks":2100,"bots":0,"uniqueVisitors":400}}\
        """
            .formatted(end, clicks, previousEnd);
    return ANSWER.replace(WHOLE_RANGES, comparison);
  }

  @Test
  void aShortenedRangeShowsTheCountsAndTimesThatAreCompared() {
    assertThat(report(comparing("2026-12-14T09:00", 2160, "2026-11-30T09:00"), "stats"))
        .containsSequence(
            "2,160  clicks by people    +3%  2,100 before",
            "  800  visitors          +100%    400 before",
            "   56  clicks by bots               0 before",
            "Changes compare 2026-12-01 00:00 to 2026-12-14 09:00",
            "with 2026-11-17 00:00 to 2026-11-30 09:00.");
  }

  @Test
  void aShortenedPreviousRangeIsNamed() {
    assertThat(report(comparing("2026-12-15T00:00", 2160, "2026-11-29T00:00"), "stats"))
        .contains(
            "2,160  clicks by people    +3%  2,100 before",
            "Changes compare 2026-12-01 to 2026-12-14 with 2026-11-17 to 2026-11-28.");
  }

  @Test
  void theServerChoosesWhatIsCompared() {
    String whole = comparing("2026-12-15T00:00", 2160, "2026-12-01T00:00");

    assertThat(report(whole, "stats"))
        .contains("2,160  clicks by people    +3%  2,100 before")
        .noneMatch(line -> line.startsWith("Changes"));
  }

  @Test
  void nothingIsComparedBeforeAnyTimeHasElapsed() {
    assertThat(report(comparing("2026-12-01T00:00", 0, "2026-11-17T00:00"), "stats"))
        .contains("2,160  clicks by people")
        .noneMatch(line -> line.startsWith("Changes"));
  }

  @Test
  void aNarrowTerminalShowsTheComparedCountsBelowEachTotal() {
    StatsResponse.Counts before = new StatsResponse.Counts(61, 0, 50);
    OffsetDateTime from = OffsetDateTime.parse("2027-03-01T00:00Z");
    StatsResponse response =
        new StatsResponse(
            from,
            from.plusMonths(1),
            "UTC",
            "day",
            new StatsResponse.Counts(245, 0, 100),
            Optional.empty(),
            Optional.of(before),
            0,
            new StatsResponse.Visitors(0, false),
            List.of(),
            Map.of());
    StatsReport report =
        new StatsReport(
            "docs",
            "clicks by people",
            false,
            new StatsLabels(Map.of(), List.of()),
            true,
            5,
            30,
            ColumnChart.Characters.ASCII);
    assertThat(report.lines(response))
        .containsSequence(
            "245  clicks by people  +302%",
            "  61 before", "100  visitors          +100%", "  50 before");
  }

  @Test
  void theHeadingNamesTheFilters() {
    assertThat(
            report(
                ANSWER, "stats", "-only=country=DE", "-only=utmCampaign=thaw", "-only=country=AT"))
        .startsWith(
            "all links (only country=DE,AT and utmCampaign=thaw), 2026-12-01 to 2026-12-14 (Europe/Berlin)");
  }

  @Test
  void inexactVisitorCountsAreMarked() {
    String answer =
        answerWith(by("source", ""))
            .replace("Estimated\":false", "Estimated\":true")
            .replace("WithoutVisitor\":0", "WithoutVisitor\":1200");
    assertThat(report(answer, "stats"))
        .endsWith(
            "Each visitor is counted once per UTC day. The counts are estimates.",
            "Clicks without a visitor ID: 1,200");
  }

  @Test
  void anEstimatedBreakdownIsMarked() {
    String sources = by("source", "Google").replace("\"others\"", "\"estimated\":true,\"others\"");
    assertThat(report(answerWith(sources), "stats"))
        .filteredOn(line -> line.contains("(estimated)"))
        .singleElement()
        .asString()
        .containsIgnoringCase("source");
  }

  @Test
  void flagsAreSentAsQueryParameters() {
    String zone = ZoneId.systemDefault().getId();
    try (FakeStatistics server = answering(ANSWER)) {
      assertThat(exchange(server, "stats", server.url() + "/docs+").code()).isZero();
      assertThat(exchange(server, "stats", "-tag", "a&b").code()).isZero();
      assertThat(
              exchange(
                      server,
                      "stats",
                      "-domain=d.example",
                      "-from=2026-12-01",
                      "-to=2026-12-14",
                      "-by=country",
                      "-top=3",
                      "-bots=only",
                      "-only=country=DE",
                      "-only=device=mobile",
                      "-only=country=AT")
                  .code())
          .isZero();
      assertThat(exchange(server, "stats", "-orphans", "-interval=week").code()).isZero();
      assertThat(server.asked().stream().filter(path -> path.contains("/stats?")))
          .map(path -> URLDecoder.decode(path.replaceAll(".*[?]", ""), StandardCharsets.UTF_8))
          .containsExactly(
              "zone="
                  + zone
                  + "&by=referrer,country,browser,system,device,source,channel,utmCampaign&code=docs",
              "zone=" + zone + "&by=link,referrer,country,source,channel,utmCampaign&tag=a&b",
              "from=2026-12-01&to=2026-12-14&zone="
                  + zone
                  + "&interval=day&by=country&top=3&bots=only&country=DE,AT&device=mobile"
                  + "&domain=d.example",
              "zone="
                  + zone
                  + "&interval=week&by=link,referrer,country,source,channel,utmCampaign,path&orphans=true");
    }
  }

  @Test
  void theLastDaysEndToday() {
    LocalDate before = LocalDate.now(ZoneId.systemDefault());
    try (FakeStatistics server = answering(ANSWER)) {
      assertThat(exchange(server, "stats", "-days", "7").code()).isZero();
      LocalDate after = LocalDate.now(ZoneId.systemDefault());
      assertThat(server.asked().getLast())
          .containsAnyOf("from=" + before.minusDays(6), "from=" + after.minusDays(6))
          .contains("&interval=day")
          .doesNotContain("to=");
    }
  }

  @Test
  void jsonOutputIsTheServersResponse() {
    try (FakeStatistics server = answering(ANSWER)) {
      assertThat(exchange(server, "stats", "docs", "-json").line()).isEqualTo(ANSWER);
    }
  }

  @Test
  void noChartIsDrawnWithoutClicks() {
    try (FakeStatistics server = answering(NO_CLICKS)) {
      assertThat(exchange(server, "stats").out())
          .containsExactly(
              "all links, 2026-12-01 (Europe/Berlin)",
              "",
              "0  clicks by people    0 before",
              "0  visitors            0 before",
              "0  clicks by bots      0 before");
    }
  }

  @Test
  void aTerminalWithoutBlockCharactersGetsAnAsciiChart() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream print = new PrintStream(out, true, StandardCharsets.US_ASCII);
    try (FakeStatistics server = answering(ANSWER)) {
      Map<String, String> environment = Map.of("GOTO_SERVER", server.url(), "GOTO_SECRET", SECRET);
      assertThat(Main.run(new Terminal(print, print), environment, "stats", "docs")).isZero();
    }
    List<String> lines = out.toString(StandardCharsets.US_ASCII).lines().toList();
    assertThat(lines)
        .hasSize(28)
        .noneMatch(line -> line.contains("\\u"))
        .contains("1,200 +                                        ####")
        .contains("      |.... .... .... .... .... .... :::: :::: #### :::: :::: :::: :::: ::::");
  }

  @Test
  void aMissingReadScopeOrLinkIsReported() {
    try (FakeStatistics server = FakeStatistics.start(SECRET, Map.of())) {
      assertThat(exchange(server, "stats").err())
          .containsExactly("goto: permission denied: this requires an API key with the read scope");
    }
    Map<String, String> missing = Map.of("/stats", "There is no such link.");
    try (FakeStatistics server = FakeStatistics.start(SECRET, missing)) {
      assertThat(exchange(server, "stats", "dosc").err())
          .containsExactly("goto: There is no such link.");
    }
  }

  @Test
  void invalidArgumentsAreRefusedBeforeAnyRequest() {
    try (FakeStatistics server = answering(ANSWER)) {
      for (String words :
          List.of(
              "docs -tag=x",
              "docs -orphans",
              "-only=referrerPage=a.example/x -only=referrerPage=a.example/y",
              "-only=utmCampaign=a -only=utmCampaign=b",
              "-only=tag=a",
              "-tag=a -tag=b",
              "-days=0",
              "-days=x",
              "-days=7 -from=2026-12-01",
              "-from=2026-13-01",
              "-from=soon",
              "-only=DE",
              "-only=link=docs",
              "-only=colour=red")) {
        assertThat(exchange(server, ("stats " + words).split(" ", -1)).code())
            .as(words)
            .isEqualTo(ExitCode.USAGE_ERROR);
      }
      assertThat(server.asked()).isEmpty();
    }
  }

  @Test
  void anInvalidResponseGivesAOneLineError() {
    for (String answer : List.of("{}", ANSWER.replace("2026-12-09T", "yesterday"))) {
      try (FakeStatistics server = answering(answer)) {
        assertThat(exchange(server, "stats").err())
            .containsExactly("goto: the server's response does not contain valid click statistics");
      }
    }
  }

  @Test
  void importedVisitsAreNeverHidden() {
    String link =
        """
        {"shortCode":"docs","longUrl":"https://example.org/","createdAt":"2026-12-01T10:00:00.000Z",\
        "state":"active","clicks":{"total":12,"bots":2,"last":null},"importedVisits":6941}\
        """;
    Map<String, String> answers =
        Map.of(
            "/links", "{\"links\":[" + link + "],\"next\":null}",
            "/links/docs", link,
            "/stats", NO_CLICKS);
    try (FakeStatistics server = FakeStatistics.start(SECRET, answers)) {
      Output byVisits = exchange(server, "list", "-order=visits");
      assertThat(byVisits.out())
          .containsExactly("6,951  docs  2026-12-01  active  https://example.org/");
      assertThat(byVisits.err()).isEmpty();
      Output byClicks = exchange(server, "list", "-order=clicks");
      assertThat(byClicks.out())
          .containsExactly("10  docs  2026-12-01  active  https://example.org/");
      assertThat(byClicks.err()).singleElement().asString().contains("-order visits");
      assertThat(exchange(server, "get", "docs").out()).contains("importedVisits  6941");
      assertThat(exchange(server, "stats", "docs").out())
          .endsWith("Not included: 6,941 recorded before the import");
    }
  }

  @Test
  void aListSaysIfOnlyItsTopLinksAreSorted() throws Exception {
    Map<String, String> answers =
        Map.of("/links", "{\"links\":[],\"next\":null,\"orderExact\":false}");
    try (FakeStatistics server = FakeStatistics.start(SECRET, answers)) {
      assertThat(exchange(server, "list", "-order=clicks").err())
          .singleElement()
          .asString()
          .contains("only the top links are sorted");
      assertThat(exchange(server, "list", "-order=clicks", "-json").err()).isEmpty();
    }
  }

  /**
   * {@code goto list} shows a column of clicks only with {@code -order=clicks}. Other lists must
   * keep their columns unchanged, because scripts parse them.
   */
  @Test
  void listsByClicksAndSingleLinksHaveTheirClicks() {
    String link =
        """
        {"shortCode":"docs","longUrl":"https://example.org/","createdAt":"2026-12-01T10:00:00.000Z",\
        "state":"active","title":null,"clicks":{"total":1300,"bots":100,"last":null}}\
        """;
    String other = link.replace("docs", "x").replace("1300", "109");
    Map<String, String> answers =
        Map.of(
            "/links",
            "{\"links\":[" + link + "," + other + "],\"next\":null}",
            "/links/docs",
            link,
            "/links/docs/history",
            "{\"versions\":[" + link + "]}");
    try (FakeStatistics server = FakeStatistics.start(SECRET, answers)) {
      assertThat(exchange(server, "list", "-order=clicks").out())
          .containsExactly(
              "1,200  docs  2026-12-01  active  https://example.org/",
              "    9  x     2026-12-01  active  https://example.org/");
      assertThat(exchange(server, "list").out())
          .contains("docs  2026-12-01  active  https://example.org/");
      assertThat(exchange(server, "history", "docs").out())
          .contains("   longUrl    https://example.org/")
          .noneMatch(line -> line.contains("clicks"));
      assertThat(exchange(server, "get", "docs").out()).contains("clicks     total 1300, bots 100");
    }
  }
}

package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.server.AssembledServer.Reply;
import gotourl.support.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies the same random changes and clicks to several servers. The source of each click names its
 * link, as in {@code from-7}, so that a report shows whose clicks it has counted.
 */
final class ReportHistory {
  static final List<String> DOMAINS = List.of("DEFAULT", "shop.example", "team.example");
  static final List<String> TAGS = List.of("big", "mid", "tiny", "spare");
  static final List<String> CAMPAIGNS = List.of("fall", "rare");
  private static final int LINKS = 60;
  static final String ROWS = "Content-Type: application/x-ndjson\r\n" + AssembledServer.AS_ADMIN;

  /** A state of a link. A tag has a number that stays the same when it is renamed. */
  record State(String domain, Set<Integer> tags, boolean isPrivate) {}

  /** A click of a person, with the states of its link. An import may use a cached, earlier one. */
  private record Clicked(List<State> states, Instant time, String campaign) {}

  private final List<Clicked> clicked = new ArrayList<>();
  private final Random random;
  private final List<AssembledServer> servers;
  private final Instant today = Instant.now().truncatedTo(ChronoUnit.DAYS);
  private final Map<String, Integer> tags = new TreeMap<>();
  private final List<List<State>> states = new ArrayList<>();
  private final List<Integer> active = new ArrayList<>();
  private final Set<Integer> visited = new HashSet<>();
  private int nextTag;
  private int clicks;

  ReportHistory(long seed, List<AssembledServer> servers) throws IOException {
    this.random = new Random(seed);
    this.servers = servers;
    for (String domain : DOMAINS.subList(1, DOMAINS.size())) {
      send("POST", "domains", "{'name':'" + domain + "'}");
    }
    for (int i = 0; i < LINKS; i++) {
      List<String> names =
          Stream.of(i % 4 == 0 ? "mid" : "big", i < 2 ? "tiny" : "big").distinct().toList();
      send("POST", "links", newLink(names, i % 20 == 1));
    }
    importRows(clickRows(active, 300));
  }

  /** Returns whether a link has ever been in a matching state. */
  boolean wasEver(int link, Predicate<State> test) {
    return states.get(link).stream().anyMatch(test);
  }

  /** Counts the clicks in a range that links got in a matching state, even if deleted since. */
  long countClicks(Instant from, Instant until, Predicate<State> test, Predicate<String> campaign) {
    return clicked.stream()
        .filter(click -> !click.time.isBefore(from) && click.time.isBefore(until))
        .filter(click -> click.states.stream().anyMatch(test) && campaign.test(click.campaign))
        .count();
  }

  /** Returns the numbers of the existing tags by name. */
  Map<String, Integer> tags() {
    return tags;
  }

  void step() throws IOException {
    int link = pick(active);
    State was = states.get(link).getLast();
    String path = "links/c" + link + "?domain=" + was.domain;
    switch (random.nextInt(10)) {
      case 0 -> importRows(clickRows(List.of(link, pick(active)), 10));
      case 1 -> visit(link, was);
      case 2, 3 -> {
        String name = pick(TAGS);
        send("PATCH", path, "{'tags':['" + name + "']}");
        states.get(link).add(new State(was.domain, Set.of(number(name)), was.isPrivate));
      }
      case 4 -> renameTag();
      case 5 -> {
        String domain = pick(DOMAINS);
        send("PATCH", path, "{'newDomain':'" + domain + "'}");
        states.get(link).add(new State(domain, was.tags, was.isPrivate));
      }
      case 6 -> togglePrivate(link);
      case 7 -> {
        awaitUpload();
        send("DELETE", "clicks?code=c" + link + "&domain=" + was.domain, "");
      }
      case 8 -> delete(link, pick(List.of("bin", "release", "purge")));
      default -> importAndUndo();
    }
  }

  void togglePrivate(int link) throws IOException {
    State was = states.get(link).getLast();
    send("PATCH", "links/c" + link + "?domain=" + was.domain, "{'private':" + !was.isPrivate + "}");
    states.get(link).add(new State(was.domain, was.tags, !was.isPrivate));
  }

  /** Deletes a link in one of the ways of a bulk change. */
  void delete(int link, String how) throws IOException {
    if (active.remove(Integer.valueOf(link))) {
      awaitUpload();
      String row = "{%s,'remove':'%s'}\n".formatted(name(link), how);
      for (AssembledServer server : servers) {
        assertThat(server.api("POST", "changes", ROWS, row).text()).contains("\"status\":20");
      }
      if (how.equals("purge")) { // The embedded store deletes the clicks in the background.
        String all = "stats?from=2020-01-01&interval=year&bots=include&by=utmSource&top=999";
        Eventually.untilAsserted(() ->
            assertThat(servers.getFirst().api("GET", all, "").text())
                .startsWith("HTTP/1.1 200")
                .doesNotContain("\"from-" + link + "\""));
      }
    }
  }

  private void renameTag() throws IOException {
    String from = pick(List.copyOf(tags.keySet()));
    String to =
        TAGS.stream()
            .filter(name -> !tags.containsKey(name))
            .findFirst()
            .orElseGet(() -> "renamed" + nextTag++);
    send("PATCH", "tags/" + from, "{'name':'" + to + "'}");
    tags.put(to, tags.remove(from));
  }

  private void visit(int link, State state) throws IOException {
    if (!state.isPrivate) {
      String host = state.domain.equals("DEFAULT") ? "localhost" : state.domain;
      for (AssembledServer server : servers) {
        assertThat(server.get(host, "/c" + link + "?utm_source=from-" + link).status())
            .isBetween(301, 308);
      }
      visited.add(link);
      clicked.add(new Clicked(List.of(state), Instant.now(), ""));
    }
  }

  /** Waits until all servers have counted the visits. */
  void awaitUpload() {
    for (int link : visited) {
      String path = "stats?code=c" + link + "&domain=" + states.get(link).getLast().domain;
      Eventually.untilAsserted(() ->
          assertThat(servers.getLast().api("GET", path, "").json().get("clicks"))
              .isEqualTo(servers.getFirst().api("GET", path, "").json().get("clicks")));
    }
    visited.clear();
  }

  private void importAndUndo() throws IOException {
    List<String> jobs = importRows(newLink(List.of(pick(TAGS)), false) + "\n");
    importRows(clickRows(List.of(active.removeLast()), 5));
    for (int i = 0; i < servers.size(); i++) {
      AssembledServer server = servers.get(i);
      assertThat(server.api("POST", "jobs/" + jobs.get(i) + "/undo", "").status()).isEqualTo(202);
      Eventually.untilAsserted(() ->
          assertThat(server.api("GET", "jobs", "").text()).doesNotContain("\"endedAt\":null"));
    }
  }

  private String newLink(List<String> names, boolean isPrivate) {
    int link = states.size();
    Set<Integer> numbers = names.stream().map(this::number).collect(Collectors.toSet());
    String domain = DOMAINS.get(link % 2 == 1 ? 0 : 1 + link / 2 % 2);
    states.add(new ArrayList<>(List.of(new State(domain, numbers, isPrivate))));
    active.add(link);
    return "{%s,'longUrl':'https://example.org/','tags':['%s'],'private':%s}"
        .formatted(name(link), String.join("','", names), isPrivate);
  }

  private String name(int link) {
    String domain = states.get(link).getLast().domain;
    return "'shortCode':'c"
        + link
        + (domain.equals("DEFAULT") ? "'" : "','domain':'" + domain + "'");
  }

  /** Returns clicks of the last ten days. Those of the first links also come 100 days earlier. */
  private String clickRows(List<Integer> links, int count) {
    StringBuilder rows = new StringBuilder();
    for (int i = 0; i < count; i++) {
      int link = pick(links);
      int days = 1 + random.nextInt(10) + (link < 12 && random.nextBoolean() ? 100 : 0);
      Instant time = today.minus(Duration.ofDays(days)).plusSeconds(++clicks * 7_919L % 86_400);
      boolean isBot = random.nextInt(10) == 0;
      String campaign = CAMPAIGNS.get(link < 6 ? 1 : 0);
      if (!isBot) {
        clicked.add(new Clicked(List.copyOf(states.get(link)), time, campaign));
      }
      rows.append(
          ("{%s,'time':'%s','bot':%s,'browser':'firefox','system':'linux','device':'desktop',"
                  + "'country':'%s','utmSource':'from-%d','utmCampaign':'%s','visitor':%d}\n")
              .formatted(
                  name(link),
                  time,
                  isBot,
                  pick(List.of("DE", "FR")),
                  link,
                  campaign,
                  1 + random.nextInt(20)));
    }
    return rows.toString();
  }

  /** Imports the rows, and returns the ID of each server's job. */
  private List<String> importRows(String rows) throws IOException {
    List<String> jobs = new ArrayList<>();
    for (AssembledServer server : servers) {
      Reply reply = server.api("POST", "import", ROWS, rows);
      assertThat(reply.text()).startsWith("HTTP/1.1 200").doesNotContainPattern("refused\":[1-9]");
      jobs.add(String.valueOf(reply.json().get("id")));
    }
    return jobs;
  }

  private void send(String method, String path, String body) throws IOException {
    for (AssembledServer server : servers) {
      Reply reply = server.api(method, path, body);
      assertThat(reply.status()).as("%s %s %s: %s", method, path, body, reply).isLessThan(300);
    }
  }

  private int number(String tag) {
    return tags.computeIfAbsent(tag, _ -> nextTag++);
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}

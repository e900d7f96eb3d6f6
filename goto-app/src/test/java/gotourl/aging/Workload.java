package gotourl.aging;

import static gotourl.aging.Installation.AUDIT_DAYS;
import static gotourl.aging.Installation.CLICK_DAYS;
import static gotourl.json.JsonTree.count;
import static gotourl.json.JsonTree.objects;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.aging.Client.Visit;
import gotourl.aging.Ledger.Click;
import gotourl.aging.Ledger.Link;
import gotourl.aging.Markers.Marker;
import gotourl.aging.Markers.Rule;
import gotourl.json.JsonTree;
import java.io.IOException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What visitors and users do. The number of links levels off, so only the clicks accumulate. */
final class Workload {
  private static final int ACTIVE_LINKS = 150;
  private static final int CLICKS_PER_BURST = 50;
  private static final String BOT = "Googlebot/2.1";
  private static final String BROWSER =
      "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.";

  private final SimulatedServer server;
  private final Receiver receiver;
  private final Ledger ledger;
  private final Markers markers;
  private final Random random;

  Workload(
      SimulatedServer server, Receiver receiver, Ledger ledger, Markers markers, Random random) {
    this.server = server;
    this.receiver = receiver;
    this.ledger = ledger;
    this.markers = markers;
    this.random = random;
  }

  void setUp() throws IOException {
    importByMistake();
    addWebhook(
        "/events",
        "link.created",
        "link.updated",
        "link.deleted",
        "link.clicked",
        "import.finished");
    addWebhook("/failing", "import.finished");
    importLinks(ACTIVE_LINKS);
  }

  /** Imports and removes enough data for the next clean stop to write a checkpoint. */
  private void importByMistake() throws IOException {
    List<String> codes = IntStream.range(0, 2_500).mapToObj(i -> "mistake" + i).toList();
    String target = url("x".repeat(1_800));
    postRows("import", codes.stream().map(code -> Map.of("shortCode", code, "longUrl", target)));
    assertThat(
            postRows(
                "changes",
                codes.stream().map(code -> Map.of("shortCode", code, "remove", "release"))))
        .doesNotContain("problem");
  }

  /** Sends a burst of clicks, and lets the server save them and their events. */
  void click() throws IOException {
    List<Link> active = active();
    List<Link> clicked = new ArrayList<>();
    List<Visit> visits = new ArrayList<>();
    for (int i = random.nextInt(2 * CLICKS_PER_BURST); i >= 0; i--) {
      Link link = i == 0 ? favorite() : pick(active);
      String agent = random.nextInt(10) == 0 ? BOT : BROWSER + random.nextInt(200);
      String page = i == 0 ? clickMarker() : "";
      visits.add(
          new Visit(
              link.code.text, agent, "https://site" + random.nextInt(20) + ".example/" + page));
      clicked.add(link);
      ledger.click(new Click(server.now(), link, agent, agent.equals(BOT)));
    }
    assertThat(
            server.client().visit(visits).stream()
                .map(response -> response.one("Location"))
                .toList())
        .isEqualTo(clicked.stream().map(link -> url(link.target().text)).toList());
    Visit unknown = new Visit(clickMarker(), BROWSER + 0, "https://typo.example/");
    assertThat(server.client().visit(List.of(unknown)).getFirst().status()).isEqualTo(404);
    server.tick();
    server.tick();
  }

  /** Makes one day's changes. */
  void change() throws IOException {
    edit(favorite());
    edit(pick(active()));
    edit(pick(active()));
    for (int i = 0; i < 3; i++) {
      create(false);
    }
    create(true);
    Link released = pick(active());
    server.client().call("DELETE", path(released) + "?release=true");
    ledger.delete(released, today());
    while (active().size() > ACTIVE_LINKS) {
      Link trashed = pick(active());
      server.client().call("DELETE", path(trashed));
      ledger.trash(trashed, today());
    }
    replaceUser();
  }

  void purge() throws IOException {
    Link link = pick(active());
    server.client().call("DELETE", path(link) + "?purge=true");
    ledger.purge(link, today());
  }

  void importLinks(int count) throws IOException {
    assertThat(postRows("import", Stream.generate(() -> fields(newLink())).limit(count)))
        .contains("\"new\":" + count + ",");
    ledger.addEvent("import.finished");
  }

  private String postRows(String path, Stream<Map<String, String>> rows) throws IOException {
    String body = String.join("\n", rows.map(JsonTree::write).toList());
    return server.client().call("POST", path, "application/x-ndjson", body);
  }

  private void create(boolean expires) throws IOException {
    Link link = newLink();
    Map<String, String> fields = new HashMap<>(fields(link));
    if (expires) {
      link.expires = today().plusDays(1 + random.nextInt(10));
      fields.put("validUntil", link.expires + "T12:30:00Z");
    }
    server.client().call("POST", "links", fields);
    ledger.addEvent("link.created");
  }

  private void edit(Link link) throws IOException {
    Marker target = markers.create(today());
    server.client().call("PATCH", path(link), Map.of("longUrl", url(target.text)));
    ledger.edit(link, target, today());
  }

  /** Replaces yesterday's user, whose name is in the journal, a checkpoint and the audit log. */
  private void replaceUser() throws IOException {
    for (var user : objects(server.client().get("users").get("users"))) {
      server.client().call("DELETE", "users/" + count(user, "number"));
    }
    Marker name = markers.create(today());
    LocalDate end = today().plusDays(1).plusDays(AUDIT_DAYS);
    name.expire(Rule.AUDIT_DAYS, end, end);
    var fields = Map.of("name", name.text, "email", name.text + "@example.org", "role", "viewer");
    server.client().call("POST", "users", fields);
  }

  private void addWebhook(String path, String... events) throws IOException {
    server
        .client()
        .call("POST", "webhooks", Map.of("url", receiver.url(path), "events", List.of(events)));
  }

  private String clickMarker() {
    Marker marker = markers.create(today());
    LocalDate lastDay = YearMonth.from(today()).atEndOfMonth().plusDays(CLICK_DAYS);
    marker.expire(Rule.CLICK_DAYS, lastDay.plusDays(1), lastDay);
    return marker.text;
  }

  /** Returns the link that is edited every day and never deleted. */
  private Link favorite() {
    return ledger.links().getFirst();
  }

  /** Returns the other links that redirect all day. */
  private List<Link> active() {
    LocalDate today = today();
    return ledger.links().stream()
        .skip(1)
        .filter(link -> !link.isTrashed && link.expires.isAfter(today))
        .toList();
  }

  private Link pick(List<Link> links) {
    return links.get(random.nextInt(links.size()));
  }

  private Link newLink() {
    return ledger.add(markers.create(today()), markers.create(today()));
  }

  private Map<String, String> fields(Link link) {
    return Map.of("shortCode", link.code.text, "longUrl", url(link.target().text));
  }

  private String url(String query) {
    return receiver.url("/page?" + query);
  }

  private static String path(Link link) {
    return "links/" + link.code.text;
  }

  private LocalDate today() {
    return LocalDate.ofInstant(server.now(), ZoneOffset.UTC);
  }
}

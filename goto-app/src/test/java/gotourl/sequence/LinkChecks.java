package gotourl.sequence;

import static gotourl.sequence.Mismatch.expect;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares the redirects, links, versions and shares of the server with the model. */
record LinkChecks(Server server, Model model) {
  /**
   * The number of simulated visitors who follow each link with an A/B test. Each visitor must keep
   * getting the same target. If the server wrongly reshuffled them, the chance that all eight keep
   * their target by luck is only 1 in 256.
   */
  private static final int VISITORS = 8;

  private static final String ALL_STATES = "active,disabled,used-up,moved,binned";

  /** Runs all checks. The history is checked only for the links that match {@code withHistory}. */
  void check(Predicate<ModelLink> withHistory) {
    checkUrls();
    checkCodes();
    checkExternalIds();
    model.links.stream().filter(withHistory).forEach(this::checkVersions);
    checkShares();
  }

  /** Requests each code on each domain, including the codes that no link has. */
  private void checkUrls() {
    Map<Server.Probe, Visit> visits = new LinkedHashMap<>();
    for (Url url : Stream.concat(Generator.URLS.stream(), model.urls()).distinct().toList()) {
      Visit visit = Visit.of(model, url);
      visits.put(new Server.Probe(url, 0, false), visit);
      boolean isSplit =
          visit
              .link()
              .filter(link -> link.url.equals(url) && !link.content().variant().isEmpty())
              .isPresent();
      for (int visitor = 0; visitor < (isSplit ? VISITORS : 1); visitor++) {
        visits.put(new Server.Probe(url, visitor, visit.needsSignIn()), visit);
      }
    }
    var responses = server.probe(List.copyOf(visits.keySet())).iterator();
    visits.forEach((probe, visit) -> checkResponse(probe, visit, responses.next()));
  }

  private static void checkResponse(Server.Probe probe, Visit visit, String response) {
    String expected =
        visit.needsSignIn() && !probe.isSignedIn()
            ? "401"
            : visit.link().map(link -> target(link, probe.visitor(), response)).orElse("404");
    expect(probe.toString(), response, expected);
  }

  /**
   * Returns the target that a visitor should be redirected to. In an A/B test, the visitor must
   * always get the same target as in their first response.
   */
  private static String target(ModelLink link, int visitor, String response) {
    Content content = link.content();
    if (content.maxVisits() > 0) {
      return "200"; // A probe uses no visit, so it gets the neutral page.
    }
    if (content.variant().isEmpty()) {
      return content.target();
    }
    if (response.equals(content.variant()) || response.equals(content.target())) {
      link.sides.putIfAbsent(visitor, response.equals(content.variant()));
    }
    return link.sides.getOrDefault(visitor, false) ? content.variant() : content.target();
  }

  /**
   * Checks the ungrouped list of links, which has a row for each code. It must contain exactly the
   * codes that the model has.
   */
  private void checkCodes() {
    Map<String, Json> rows = new TreeMap<>();
    for (Json row :
        server.get("links?groupCodes=false&limit=1000&state=" + ALL_STATES).objects("links")) {
      rows.put(row.text("shortUrl"), row);
    }
    expect("the listed codes", rows.keySet(), shortUrls(model.urls()));
    for (ModelLink link : model.links) {
      checkLink(link, Objects.requireNonNull(rows.get(link.url.shortUrl())));
      for (Url other : link.otherCodes.keySet()) {
        Json row = Objects.requireNonNull(rows.get(other.shortUrl()));
        expect("movedTo of " + other, row.text("movedTo"), reference(other, link.url));
        expect("the destination of " + other, row.text("longUrl"), link.content().target());
      }
    }
  }

  private static void checkLink(ModelLink link, Json row) {
    expect("movedTo of " + link, row.text("movedTo"), "");
    expect("the content of " + link, Content.of(row), link.content().shown());
    expect(
        "the aliases of " + link,
        shortUrls(row.texts("aliases").stream().map(link.url::withCode)),
        shortUrls(link.aliases().stream()));
    if (link.content().maxVisits() > 0) {
      expect("the counted visits of " + link, row.number("visitsCounted"), link.visitsCounted);
    }
    if (link.createdAt == null) {
      link.createdAt = row.text("createdAt");
    }
    expect("the creation time of " + link, row.text("createdAt"), link.createdAt);
    checkVersionNumber(link, row.number("version"));
  }

  private static void checkVersionNumber(ModelLink link, int version) {
    int previous = link.versionNumbers.getOrDefault(link.latest() - 1, 0);
    if (version <= previous) {
      throw new Mismatch("version %d of %s follows version %d".formatted(version, link, previous));
    }
    expect(
        "the version of " + link,
        version,
        link.versionNumbers.computeIfAbsent(link.latest(), _ -> version));
  }

  /**
   * Checks that the history contains every version of the link, and no version that belongs to an
   * alias.
   */
  private void checkVersions(ModelLink link) {
    Map<Integer, Content> listed = new HashMap<>();
    int newer = Integer.MAX_VALUE;
    for (Json version : server.get(link.url.apiPath("/history")).objects("versions")) {
      int number = version.number("version");
      if (number >= newer || !version.text("movedTo").isEmpty()) {
        throw new Mismatch("the history of " + link + " has the stray version " + version);
      }
      listed.put(number, Content.of(version));
      newer = number;
    }
    link.versionNumbers.forEach((index, number) ->
        expect(
            "version " + number + " of " + link,
            Optional.ofNullable(listed.get(number)),
            Optional.of(link.history.get(index).shown())));
  }

  /** Looks up each external ID in each domain, including the IDs that no link has. */
  private void checkExternalIds() {
    for (Domain domain : Domain.values()) {
      for (String id : Generator.EXTERNAL_IDS) {
        Server.Reply reply =
            server.send("GET", "external-ids/" + id + "?domain=" + domain.apiName());
        expect(
            "the link with the external ID %s on %s".formatted(id, domain.host),
            reply.isAccepted() ? reply.json().text("shortUrl") : String.valueOf(reply.status()),
            model.withExternalId(domain, id).map(link -> link.url.shortUrl()).orElse("404"));
      }
    }
  }

  private void checkShares() {
    for (int number = 0; number < server.shareTokens.size(); number++) {
      Server.Reply reply = server.getShared(server.shareTokens.get(number));
      expect(
          "the subject of share " + (number + 1),
          reply.isAccepted() ? reply.json().object("subject").text("shortUrl") : "none",
          model.sharedLink(number).map(link -> link.url.shortUrl()).orElse("none"));
    }
  }

  /**
   * Returns the {@code movedTo} value of a code that points to {@code to}. The value includes the
   * domain only if the two domains differ.
   */
  private static String reference(Url from, Url to) {
    return from.domain() == to.domain() ? to.code() : to.domain().apiName() + ":" + to.code();
  }

  static Set<String> shortUrls(Stream<Url> urls) {
    return new TreeSet<>(urls.map(Url::shortUrl).toList());
  }
}

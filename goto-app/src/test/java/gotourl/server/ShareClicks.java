package gotourl.server;

import gotourl.server.AssembledServer.Reply;
import gotourl.server.ShareModel.Click;
import gotourl.server.ShareModel.Link;
import gotourl.server.ShareModel.Url;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** Visits links and imports clicks with random sources and campaigns, and tells the model. */
final class ShareClicks {
  private final ShareCluster cluster;
  private final ShareModel model;
  private final Random random;
  private final Consumer<String> log;
  private int imported;
  private int staleRedirects;

  ShareClicks(ShareCluster cluster, ShareModel model, Random random, Consumer<String> log) {
    this.cluster = cluster;
    this.model = model;
    this.random = random;
    this.log = log;
  }

  /** Requests a short URL, which need not redirect. Some visitors are signed in. */
  void visit(AssembledServer server, Url url) throws IOException {
    String source = source();
    String campaign = campaign();
    boolean isSignedIn = random.nextInt(4) == 0;
    String path =
        "/%s?%sutm_campaign=%s"
            .formatted(url.code(), isSite(source) ? "" : "utm_source=" + source + "&", campaign);
    String headers =
        "Accept-Language: de"
            + (isSite(source) ? "\r\nReferer: " + page(source) : "")
            + (isSignedIn ? "\r\n" + AssembledServer.AS_ADMIN : "");
    Reply reply = server.get(url.host(), path, headers);
    log.accept(
        "visit %s through %s from %s with [%s]%s: %d"
            .formatted(
                url,
                cluster.name(server),
                source,
                campaign,
                isSignedIn ? ", signed in" : "",
                reply.status()));
    if (reply.status() == 302) {
      Link link = model.withTarget(reply.location());
      model.add(new Click(link, source, campaign));
      staleRedirects += model.isPrivate(link) && !isSignedIn ? 1 : 0;
    }
  }

  /** Imports a click on one of the codes that a link has. */
  void importClick(AssembledServer server, Link link, Url url) throws IOException {
    Click click = new Click(link, source(), campaign());
    List<Instant> times = cluster.clickTimes();
    // An import skips a click that has the time of an earlier one.
    Instant time = times.get(random.nextInt(times.size())).minusSeconds(++imported);
    String source =
        isSite(click.source())
            ? "'referrer':'" + page(click.source()) + "'"
            : "'utmSource':'" + click.source() + "'";
    log.accept(
        "import a click on %s through %s at %s from %s with [%s]"
            .formatted(url, cluster.name(server), time, click.source(), click.campaign()));
    cluster.importRows(
        server,
        "{%s,'time':'%s',%s,'utmCampaign':'%s','country':'DE'}\n"
            .formatted(url.fields(), time, source, click.campaign()));
    model.add(click);
  }

  /** Returns how often a private link has redirected a visitor who was not signed in. */
  int staleRedirects() {
    return staleRedirects;
  }

  /** Returns a new UTM source or referring site, or sometimes that of a recent click. */
  private String source() {
    return random.nextInt(4) == 0 && !model.lastClicks(1).isEmpty()
        ? recentClick().source()
        : model.newName(random.nextBoolean() ? "source" : "site");
  }

  private String campaign() {
    return switch (random.nextInt(6)) {
      case 0 -> "";
      case 1 -> model.lastClicks(1).isEmpty() ? "" : recentClick().campaign();
      case 2, 3 -> model.newName("campaign");
      default -> ShareModel.CAMPAIGN;
    };
  }

  private Click recentClick() {
    List<Click> recent = model.lastClicks(10);
    return recent.get(random.nextInt(recent.size()));
  }

  private static boolean isSite(String source) {
    return source.startsWith("site");
  }

  private static String page(String site) {
    return "https://" + site + ".example/page";
  }
}

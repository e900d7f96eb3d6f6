package gotourl.outbound.check;

import gotourl.link.BrokenLinks.Reason;
import gotourl.link.url.HostSet;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundException;
import gotourl.outbound.OutboundResponse;
import gotourl.outbound.PageVisit;
import gotourl.outbound.SiteClient;
import java.lang.System.Logger.Level;
import java.util.regex.Pattern;

/** The result of requesting a link's target once. */
sealed interface CheckResult {

  /** The site responded, and nothing shows that the page is missing. */
  record Passed() implements CheckResult {}

  /** The target is, or redirects to, something that this server cannot judge. */
  record Exempt() implements CheckResult {}

  /** The check says nothing about the link, for example because its host is paused. */
  record Inconclusive() implements CheckResult {}

  /** The check failed. {@code status} is 0 unless the reason is {@link Reason#STATUS}. */
  record Failed(Reason reason, int status) implements CheckResult {}

  /** The check failed in a way that a browser may not see, so it is inconclusive. */
  record Doubtful(Reason reason, int status) implements CheckResult {}

  /** The names that only an intranet resolves: single labels, and reserved or customary endings. */
  Pattern INTRANET =
      Pattern.compile(
          "[^.]+|.+\\.(local|localdomain|internal|intranet|corp|lan|home|home\\.arpa|private)");

  /** Sends a GET request without reading the body. Many sites answer HEAD requests incorrectly. */
  static CheckResult of(SiteClient sites, RequestUrl url, HostSet exemptHosts) {
    PageVisit visit = new PageVisit();
    try {
      CheckResult result = request(sites, url, visit);
      boolean isExempt =
          result instanceof Failed(Reason reason, _)
              && (visit.wasDiverted()
                  || visit.urls().stream().map(RequestUrl::text).anyMatch(exemptHosts::covers)
                  || (reason == Reason.DNS
                      && INTRANET.matcher(visit.urls().getLast().host()).matches()));
      return isExempt ? new Exempt() : result;
    } catch (RuntimeException e) {
      // One response must not keep the links after it from being checked.
      System.getLogger(CheckResult.class.getName())
          .log(Level.WARNING, "cannot check a link to " + url.host(), e);
      return new Inconclusive();
    }
  }

  private static CheckResult request(SiteClient sites, RequestUrl url, PageVisit visit) {
    try (OutboundResponse response = sites.get(url, "text/html,*/*;q=0.8", 0, visit)) {
      int status = response.status();
      if (status == 429 || status == 503 || SiteClient.isChallenge(response)) {
        return new Doubtful(Reason.STATUS, status);
      }
      // Other client errors usually mean that the site requires a sign-in or rejects bots.
      return status == 404 || status == 410 || status / 100 == 5
          ? new Failed(Reason.STATUS, status)
          : new Passed();
    } catch (OutboundException e) {
      return switch (e.kind()) {
        case DNS -> failure(Reason.DNS, e);
        case CONNECTION -> failure(Reason.CONNECTION, e);
        case TLS -> failure(Reason.TLS, e);
        case TIMEOUT -> failure(Reason.TIMEOUT, e);
        case REDIRECTS -> failure(Reason.REDIRECTS, e);
        case REFUSED, TOO_LARGE -> new Exempt();
        case CANCELLED -> new Inconclusive();
      };
    }
  }

  private static CheckResult failure(Reason reason, OutboundException e) {
    return e.affectsBrowsers() ? new Failed(reason, 0) : new Doubtful(reason, 0);
  }

  /** Returns whether a site responded, which proves that this server's own network works. */
  default boolean hasResponse() {
    return this instanceof Passed
        || (this instanceof Failed(Reason reason, _)
            && (reason == Reason.STATUS || reason == Reason.REDIRECTS));
  }
}

package gotourl.outbound.check;

import gotourl.link.BrokenLinks.Reason;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundClient.OutboundResponse;
import gotourl.outbound.OutboundException;
import gotourl.outbound.SiteClient;
import java.lang.System.Logger.Level;

/** The result of requesting a link's target once. */
sealed interface CheckResult {

  /** The site responded, and nothing shows that the page is missing. */
  record Passed() implements CheckResult {}

  /** The target is, or redirects to, something that this server does not request. */
  record Exempt() implements CheckResult {}

  /** The check says nothing about the link, for example because the site asked for a pause. */
  record Inconclusive() implements CheckResult {}

  /** The check failed. {@code status} is 0 unless the reason is {@link Reason#STATUS}. */
  record Failed(Reason reason, int status) implements CheckResult {}

  /** Sends a GET request without reading the body. Many sites answer HEAD requests incorrectly. */
  static CheckResult of(SiteClient sites, RequestUrl url) {
    try (OutboundResponse response = sites.get(url, "text/html,*/*;q=0.8", 0)) {
      if (SiteClient.asksForPause(response)) {
        return new Inconclusive();
      }
      // Other client errors usually mean that the site requires a sign-in or rejects bots.
      int status = response.status();
      return status == 404 || status == 410 || status / 100 == 5
          ? new Failed(Reason.STATUS, status)
          : new Passed();
    } catch (OutboundException e) {
      return switch (e.kind()) {
        case DNS -> new Failed(Reason.DNS, 0);
        case CONNECTION -> new Failed(Reason.CONNECTION, 0);
        case TLS -> new Failed(Reason.TLS, 0);
        case TIMEOUT -> new Failed(Reason.TIMEOUT, 0);
        case REDIRECTS -> new Failed(Reason.REDIRECTS, 0);
        case REFUSED, TOO_LARGE -> new Exempt();
        case CANCELLED -> new Inconclusive();
      };
    } catch (RuntimeException e) {
      // One response must not keep the links after it from being checked.
      System.getLogger(CheckResult.class.getName())
          .log(Level.WARNING, "cannot check a link to " + url.host(), e);
      return new Inconclusive();
    }
  }

  /** Returns whether a site responded, which proves that this server's own network works. */
  default boolean hasResponse() {
    return this instanceof Passed
        || (this instanceof Failed(Reason reason, _)
            && (reason == Reason.STATUS || reason == Reason.REDIRECTS));
  }
}

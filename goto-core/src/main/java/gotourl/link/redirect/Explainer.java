package gotourl.link.redirect;

import gotourl.link.Link;
import gotourl.link.redirect.Redirector.RedirectContext;
import gotourl.link.url.PathSuffix;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.Visitor;
import gotourl.visitor.VisitorFactory;
import java.time.Instant;

/**
 * Explains how the server would respond to a simulated visitor. The visitor has a location but no
 * IP address, so IP range conditions never match. In a traffic split, the visitor is assigned to
 * the same group as a real client without an IP address, such as one on a Unix socket.
 *
 * @param visitors the same factory that real requests use
 */
public record Explainer(Redirector redirector, VisitorFactory visitors) {

  /**
   * A simulated visitor. An empty value means that the header is absent or the place is unknown.
   *
   * @param query the query string, without the question mark
   */
  public record SimulatedVisitor(
      String userAgent,
      String languages,
      CountryLookup.Location place,
      String query,
      PathSuffix suffix) {}

  public Redirector.Explained explain(Link link, SimulatedVisitor simulated, Instant at) {
    VisitorFactory there =
        new VisitorFactory(
            visitors.countries().given(simulated.place().country(), _ -> simulated.place()),
            visitors.salt());
    Visitor visitor =
        there.of(simulated.userAgent(), simulated.languages(), null, simulated.query());
    return redirector.explain(
        link,
        new RedirectContext() {
          @Override
          public String query() {
            return simulated.query();
          }

          @Override
          public PathSuffix suffix() {
            return simulated.suffix();
          }

          @Override
          public Visitor visitor() {
            return visitor;
          }
        },
        at);
  }
}

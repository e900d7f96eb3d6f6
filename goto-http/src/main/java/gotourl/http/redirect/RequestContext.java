package gotourl.http.redirect;

import gotourl.http.message.HeaderLookup;
import gotourl.http.proxy.Peer;
import gotourl.link.redirect.Redirector.RedirectContext;
import gotourl.link.url.PathSuffix;
import gotourl.visitor.Visitor;
import gotourl.visitor.VisitorFactory;
import io.netty.handler.codec.http.HttpHeaderNames;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a request that the settings of a link can depend on. Confined to one thread.
 */
final class RequestContext implements RedirectContext {

  private final VisitorFactory visitors;
  private final Peer peer;
  private final HeaderLookup fields;
  private final String query;
  private final PathSuffix suffix;
  private @Nullable Visitor visitor;

  RequestContext(
      VisitorFactory visitors, Peer peer, HeaderLookup fields, String query, PathSuffix suffix) {
    this.visitors = visitors;
    this.peer = peer;
    this.fields = fields;
    this.query = query;
    this.suffix = suffix;
  }

  @Override
  public PathSuffix suffix() {
    return suffix;
  }

  @Override
  public String query() {
    return query;
  }

  @Override
  public Visitor visitor() {
    Visitor known = visitor;
    if (known == null) {
      known =
          factory()
              .of(
                  fields.header(HttpHeaderNames.USER_AGENT),
                  fields.header(HttpHeaderNames.ACCEPT_LANGUAGE),
                  peer.clientAddress(fields::header),
                  query);
      visitor = known;
    }
    return known;
  }

  /** Prefers the country that a trusted proxy reports to the GeoIP database. */
  private VisitorFactory factory() {
    String country = peer.country(fields::header);
    return country.isEmpty()
        ? visitors
        : new VisitorFactory(
            visitors.countries().given(country, visitors.countries()::place), visitors.salt());
  }
}

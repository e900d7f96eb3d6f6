/**
 * The HTTP client for all of Goto's requests, from link checks to commands and replicas.
 *
 * <p>{@link gotourl.outbound.OutboundClient} enforces the {@link gotourl.outbound.AddressPolicy}
 * and the limits of each request. {@link gotourl.outbound.SiteClient} adds the rules for the sites
 * that links point to. The subpackages contain the server's features that use them.
 *
 * <p>Requests block, so they run on the threads of those features and never on an event loop.
 *
 * <p>Apache HttpClient sends the requests and pools the connections, and {@code Connector} opens
 * them. It resolves a name once, checks the addresses, and connects to one of them, so a second DNS
 * answer cannot change the destination. It also decides whether to bypass a failed proxy before any
 * request is sent. One timer closes the connection at the deadline, which also stops a site that
 * sends one byte at a time.
 */
@NullMarked
package gotourl.outbound;

import org.jspecify.annotations.NullMarked;

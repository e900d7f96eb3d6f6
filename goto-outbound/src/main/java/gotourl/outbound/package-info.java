/**
 * The HTTP client for requests to other sites, which is used by the features of {@code -outbound},
 * webhooks, single sign-on and {@code goto compare}.
 *
 * <p>{@link gotourl.outbound.OutboundClient} enforces the {@link gotourl.outbound.AddressPolicy}
 * and the limits of each request. {@link gotourl.outbound.SiteClient} adds the rules for the sites
 * that links point to. The subpackages contain the features that use them.
 *
 * <p>Requests block, so they run on the threads of those features and never on an event loop.
 *
 * <p>The client resolves a name once, checks the addresses, and connects its own socket to one of
 * them, so a second DNS answer cannot change the destination. Apache HttpCore supplies only the
 * HTTP/1.1 framing, because Apache HttpClient would add pooling, cookies and logs that contain
 * URLs. One timer closes the socket at the deadline, which also stops a site that sends one byte at
 * a time.
 */
@NullMarked
package gotourl.outbound;

import org.jspecify.annotations.NullMarked;

/**
 * The HTTP client for requests to other sites, which exists only with {@code -outbound} or {@code
 * -oidc-issuer}.
 *
 * <p>{@link gotourl.outbound.OutboundClient} enforces the {@link gotourl.outbound.AddressPolicy}
 * and the limits of each request. {@link gotourl.outbound.SiteClient} adds the rules for the sites
 * that links point to. The subpackages contain the features that use them.
 *
 * <p>Requests block, so they run on the threads of those features and never on an event loop.
 */
@NullMarked
package gotourl.outbound;

import org.jspecify.annotations.NullMarked;

/**
 * Sign-in with OpenID Connect, which is loaded only with {@code -oidc-issuer}.
 *
 * <p>{@link gotourl.outbound.oidc.SingleSignOn} is the entry point. {@link
 * gotourl.outbound.oidc.OidcClient} speaks the protocol, and {@link gotourl.access.ProviderUsers}
 * decides who has access. {@link gotourl.outbound.oidc.ProviderLogout} signs out. The server keeps
 * no state during a sign-in: the browser holds the {@link gotourl.outbound.oidc.SignInFlow}.
 */
@NullMarked
package gotourl.outbound.oidc;

import org.jspecify.annotations.NullMarked;

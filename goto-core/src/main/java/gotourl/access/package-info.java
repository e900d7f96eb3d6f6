/**
 * Authentication and permissions: users, API keys, browser sessions and proxy sign-in.
 *
 * <ul>
 *   <li>{@link gotourl.access.ApiKeyService} manages API keys.
 *   <li>{@link gotourl.access.UserService} manages user accounts, which the engines keep in a
 *       {@link gotourl.access.UserStore}.
 *   <li>{@link gotourl.access.PasskeyService} manages and verifies the passkeys of users.
 *   <li>{@link gotourl.access.TwoFactorService} manages and verifies their second factors.
 *   <li>{@link gotourl.access.Authenticator} authenticates requests.
 *   <li>{@link gotourl.access.CredentialStore} is implemented by the storage engines, which share
 *       {@link gotourl.access.CredentialRules}.
 *   <li>{@link gotourl.access.SessionStore} and {@link gotourl.access.SignInTokens} sign in
 *       browsers.
 *   <li>{@link gotourl.access.RemoteUsers} handles users authenticated by a trusted proxy.
 * </ul>
 *
 * <p>All of these are thread-safe. Only user management, sessions and sign-in tokens may block,
 * because servers can share them. An API key is never stored, logged or included in {@code
 * toString}. Only {@link gotourl.access.ApiKey#reveal} returns its value.
 */
@NullMarked
package gotourl.access;

import org.jspecify.annotations.NullMarked;

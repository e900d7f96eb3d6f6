/**
 * Authentication and permissions: users, API keys, browser sessions and proxy sign-in.
 *
 * <ul>
 *   <li>{@link gotourl.access.AccessServices} assembles the services for one store.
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
 *
 * <p>An API key has 190 random bits, so a plain SHA-256 hash protects it. A slow hash would help
 * only with values that people invent, and would let a flood of wrong keys overload the server. A
 * registered key for the Shlink and YOURLS APIs is stored under a marked hash that no text
 * produces, so the native API and older releases cannot accept it.
 *
 * <p>Every server holds all users in packed form, so a personal key is checked without a query.
 * Users take their numbers from the sequence of API keys, which lets a link's author name either.
 */
@NullMarked
package gotourl.access;

import org.jspecify.annotations.NullMarked;

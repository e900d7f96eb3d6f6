/**
 * The API client of the commands. {@link gotourl.cli.client.ServerLocator} finds the server and its
 * API key, and {@link gotourl.cli.client.ServerClient} sends the requests.
 *
 * <p>The server validates, and the client does not. Errors therefore come from one place.
 */
@NullMarked
package gotourl.cli.client;

import org.jspecify.annotations.NullMarked;

/**
 * Registers the API keys of Shlink and YOURLS clients, as part of the route that creates API keys.
 */
@NullMarked
package gotourl.http.api.key;

import org.jspecify.annotations.NullMarked;

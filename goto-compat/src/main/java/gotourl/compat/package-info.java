/**
 * What the Shlink, YOURLS and MCP adapters share. An adapter authenticates a request, and
 * translates it to calls of the native API, in process. Scopes, ownership, quotas, validation and
 * the audit log therefore apply without any rule in the adapter.
 *
 * <p>Requests run on the native API's threads, and may block.
 */
@NullMarked
package gotourl.compat;

import org.jspecify.annotations.NullMarked;

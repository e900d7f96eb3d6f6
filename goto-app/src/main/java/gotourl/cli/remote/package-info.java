/**
 * The base of the commands that need a running server. It also resolves their arguments to links,
 * users and API keys.
 */
@NullMarked
package gotourl.cli.remote;

import org.jspecify.annotations.NullMarked;

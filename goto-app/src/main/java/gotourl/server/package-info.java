/**
 * The server process. {@code ServerAssembly} wires up the components of the other packages, and the
 * remaining types monitor, reload and stop them.
 */
@NullMarked
package gotourl.server;

import org.jspecify.annotations.NullMarked;

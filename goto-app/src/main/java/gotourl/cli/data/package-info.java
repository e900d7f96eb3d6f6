/**
 * The commands that work on a server's data as a whole, such as import, export, backup, restore and
 * cluster setup.
 *
 * <p>They use the API if a server is running on the data directory, and otherwise open it
 * themselves.
 */
@NullMarked
package gotourl.cli.data;

import org.jspecify.annotations.NullMarked;

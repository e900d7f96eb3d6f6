/**
 * Starts the server or another command. Most commands are in {@code links}, {@code stats}, {@code
 * access} and {@code data}. The package {@code command} parses command lines, and {@code client}
 * calls a server's API.
 *
 * <p>The entry point is {@link gotourl.cli.Main}. A {@code RemoteCommand} needs a running server,
 * which validates its input. The commands for a data directory, such as backup, import and export,
 * use the API if a server is running on that directory.
 *
 * <p>Results are printed to standard output, one per line. Errors, warnings and logs are printed to
 * standard error. External text is escaped before it is printed. {@link gotourl.console.ExitCode}
 * lists the exit codes.
 */
@NullMarked
package gotourl.cli;

import org.jspecify.annotations.NullMarked;

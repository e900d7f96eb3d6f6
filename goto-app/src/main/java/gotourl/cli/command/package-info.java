/** The command-line framework: the {@code Command} interface, parsing and help. */
@NullMarked
package gotourl.cli.command;

import org.jspecify.annotations.NullMarked;

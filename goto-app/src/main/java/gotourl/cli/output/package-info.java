/**
 * Prints a command's results as text, tables or JSON, shows its progress, and writes its output
 * file.
 */
@NullMarked
package gotourl.cli.output;

import org.jspecify.annotations.NullMarked;

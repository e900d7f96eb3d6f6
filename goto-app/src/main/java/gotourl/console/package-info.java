/** Console support for commands: terminal I/O, exit codes, error messages and the version. */
@NullMarked
package gotourl.console;

import org.jspecify.annotations.NullMarked;

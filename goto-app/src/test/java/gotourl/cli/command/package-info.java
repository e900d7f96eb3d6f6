@NullMarked
package gotourl.cli.command;

import org.jspecify.annotations.NullMarked;

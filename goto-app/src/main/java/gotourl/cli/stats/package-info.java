/** The commands that show, share and reset click statistics. */
@NullMarked
package gotourl.cli.stats;

import org.jspecify.annotations.NullMarked;

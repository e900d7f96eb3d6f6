/** Reads and writes click files, using one shared table of columns. */
@NullMarked
package gotourl.transfer.click;

import org.jspecify.annotations.NullMarked;

/** Import file formats (CSV, JSON, gob, SQL dumps and Goto exports) and the CSV export. */
@NullMarked
package gotourl.transfer.file;

import org.jspecify.annotations.NullMarked;

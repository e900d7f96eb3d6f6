@NullMarked
package gotourl.transfer.dryrun;

import org.jspecify.annotations.NullMarked;

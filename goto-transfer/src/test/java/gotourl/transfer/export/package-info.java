@NullMarked
package gotourl.transfer.export;

import org.jspecify.annotations.NullMarked;

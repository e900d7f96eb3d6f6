@NullMarked
package gotourl.transfer.file;

import org.jspecify.annotations.NullMarked;

@NullMarked
package gotourl.transfer.redirects;

import org.jspecify.annotations.NullMarked;

@NullMarked
package gotourl.outbound;

import org.jspecify.annotations.NullMarked;

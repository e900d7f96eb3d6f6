@NullMarked
package gotourl.outbound.check;

import org.jspecify.annotations.NullMarked;

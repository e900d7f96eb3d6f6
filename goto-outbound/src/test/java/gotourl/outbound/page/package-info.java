@NullMarked
package gotourl.outbound.page;

import org.jspecify.annotations.NullMarked;

/** Tests of the parts of the YOURLS API that need no server. */
@NullMarked
package gotourl.compat.yourls;

import org.jspecify.annotations.NullMarked;

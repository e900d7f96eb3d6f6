/** The owners of links, which both links and users refer to. */
@NullMarked
package gotourl.owner;

import org.jspecify.annotations.NullMarked;

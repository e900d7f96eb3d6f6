/** Operations on all links of an owner. */
@NullMarked
package gotourl.link.owner;

import org.jspecify.annotations.NullMarked;

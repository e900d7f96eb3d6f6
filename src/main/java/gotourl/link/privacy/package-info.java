/** Keeps the links of private domains from older releases. */
@NullMarked
package gotourl.link.privacy;

import org.jspecify.annotations.NullMarked;

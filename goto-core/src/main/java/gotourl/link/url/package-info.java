/** WHATWG URL parsing, host names, and the policy for targets. */
@NullMarked
package gotourl.link.url;

import org.jspecify.annotations.NullMarked;

/** Finds and updates what depends on a tag, a domain or a user, such as shares and API keys. */
@NullMarked
package gotourl.reference;

import org.jspecify.annotations.NullMarked;

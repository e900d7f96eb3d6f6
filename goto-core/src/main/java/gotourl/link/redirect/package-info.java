/** Decides how a visit is answered: which link a path refers to, and where it redirects. */
@NullMarked
package gotourl.link.redirect;

import org.jspecify.annotations.NullMarked;

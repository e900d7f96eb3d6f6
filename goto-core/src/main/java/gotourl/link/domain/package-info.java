/** Domains and their fallback redirects. */
@NullMarked
package gotourl.link.domain;

import org.jspecify.annotations.NullMarked;

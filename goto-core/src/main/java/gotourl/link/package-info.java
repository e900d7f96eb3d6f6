/**
 * The domain model: links and the business rules about them.
 *
 * <p>The entry points are {@link gotourl.link.Shortener}, which creates links, and {@link
 * gotourl.link.redirect.Redirector}, which decides how to respond to a visit. The storage engines
 * implement {@link gotourl.link.LinkStore}.
 *
 * <p>The rules are blocking code, and wait for the stores. Methods that return a future never
 * block: they belong to the stores, to redirects, or to the creation of a link. This package does
 * no I/O and depends only on utility packages.
 *
 * <p>Changing a code creates a new link with a new number, and turns the old link into a pointer to
 * it. The two refer to each other, so a code that is released and given to another link never
 * receives this link's visitors. All previous codes and aliases point directly to the link, so a
 * redirect follows at most one pointer.
 *
 * <p>A link in the trash is a version with a flag, so it keeps its code and appears in the history.
 */
@NullMarked
package gotourl.link;

import org.jspecify.annotations.NullMarked;

/**
 * The domain model: links, the filters that select them, and the interfaces of their stores.
 *
 * <p>The storage engines implement {@link gotourl.link.LinkStore}. {@code link.service} has the
 * operations on links, and {@code link.redirect} decides how to respond to a visit. These packages
 * do no I/O and depend only on utility packages.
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

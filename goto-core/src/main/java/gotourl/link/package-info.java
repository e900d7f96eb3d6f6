/**
 * The domain model: links and the business rules about them.
 *
 * <p>The entry points are {@link gotourl.link.Shortener}, which creates links, and {@link
 * gotourl.link.redirect.Redirector}, which decides how to respond to a visit. The storage engines
 * implement {@link gotourl.link.LinkStore}.
 *
 * <p>Unless documented otherwise, methods may be called on any thread and never block. This package
 * does no I/O and depends only on utility packages.
 */
@NullMarked
package gotourl.link;

import org.jspecify.annotations.NullMarked;

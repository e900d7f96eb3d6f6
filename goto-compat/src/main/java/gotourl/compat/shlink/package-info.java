/**
 * The API of Shlink, as an adapter over the native API. See {@link gotourl.compat}.
 *
 * <p>{@code ShlinkRoutes} leads to the resources, which make all changes through the native API.
 * Lists read from the caller's restricted services instead, because Shlink has page numbers, exact
 * totals and more sort orders. A {@code Listing} is the result of one query, {@code PageWalks}
 * keeps it for the following pages, and {@code ListResponses} writes a page.
 */
@NullMarked
package gotourl.compat.shlink;

import org.jspecify.annotations.NullMarked;

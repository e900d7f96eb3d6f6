/**
 * Creates, finds, changes and deletes links according to the business rules, on any {@link
 * gotourl.link.LinkStore}.
 *
 * <p>{@code Shortener} creates links. {@code LinkService} reads them for one caller, and its {@code
 * LinkChangeService} changes them. Every write goes through {@code LinkWriter}, and {@code
 * UrlGuard} checks what it does to published URLs.
 *
 * <p>The rules are blocking code, and wait for the stores. Methods that return a future never
 * block: they belong to redirects or to the creation of a link.
 */
@NullMarked
package gotourl.link.service;

import org.jspecify.annotations.NullMarked;

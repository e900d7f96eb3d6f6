/**
 * Fetches the titles of target pages ({@link gotourl.outbound.page.TitleFetcher}) and the icons of
 * their sites ({@link gotourl.outbound.page.IconService}).
 */
@NullMarked
package gotourl.outbound.page;

import org.jspecify.annotations.NullMarked;

/**
 * Determines the real client behind a trusted proxy, using the PROXY protocol and {@code
 * X-Forwarded-For}.
 */
@NullMarked
package gotourl.http.proxy;

import org.jspecify.annotations.NullMarked;

/** The API of the server's health, settings and audit log. */
@NullMarked
package gotourl.http.api.server;

import org.jspecify.annotations.NullMarked;

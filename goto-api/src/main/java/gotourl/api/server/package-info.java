/** The API of the server's health, settings and audit log. */
@NullMarked
package gotourl.api.server;

import org.jspecify.annotations.NullMarked;

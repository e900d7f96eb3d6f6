/** The commands for signing in, and for users, API keys and the audit log. */
@NullMarked
package gotourl.cli.access;

import org.jspecify.annotations.NullMarked;

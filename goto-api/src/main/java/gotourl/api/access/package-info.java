/** Authentication, and the API of API keys, users, accounts, passkeys and sessions. */
@NullMarked
package gotourl.api.access;

import org.jspecify.annotations.NullMarked;

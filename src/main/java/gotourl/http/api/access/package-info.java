/** Authentication, and the API of API keys, users, accounts, passkeys and sessions. */
@NullMarked
package gotourl.http.api.access;

import org.jspecify.annotations.NullMarked;

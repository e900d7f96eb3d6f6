/** The API of user accounts: their administration, sign-in, passwords and personal API keys. */
@NullMarked
package gotourl.http.api.user;

import org.jspecify.annotations.NullMarked;

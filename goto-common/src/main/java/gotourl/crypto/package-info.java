/**
 * Message authentication, for cookies, tokens and webhooks. It uses only the algorithms of the JDK.
 */
@NullMarked
package gotourl.crypto;

import org.jspecify.annotations.NullMarked;

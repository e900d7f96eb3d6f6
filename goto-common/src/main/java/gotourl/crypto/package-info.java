/**
 * Message authentication for cookies, tokens and webhooks, and the encodings of keys and
 * certificates. It uses only the algorithms of the JDK.
 */
@NullMarked
package gotourl.crypto;

import org.jspecify.annotations.NullMarked;

/** Verifies WebAuthn responses with webauthn4j, which is loaded when the first one arrives. */
@NullMarked
package gotourl.webauthn;

import org.jspecify.annotations.NullMarked;

/** Tests of the room of certificates from authorities. */
@NullMarked
package gotourl.acme;

import org.jspecify.annotations.NullMarked;

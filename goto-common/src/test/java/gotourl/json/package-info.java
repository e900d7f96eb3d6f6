/** Tests of the room of the same name. */
@NullMarked
package gotourl.json;

import org.jspecify.annotations.NullMarked;

/**
 * Reads and writes JSON. A {@link gotourl.json.JsonObject} declares an object once, and provides
 * its schema, writer and reader.
 */
@NullMarked
package gotourl.json;

import org.jspecify.annotations.NullMarked;

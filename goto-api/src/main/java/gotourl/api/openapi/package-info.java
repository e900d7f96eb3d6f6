/** Writes the OpenAPI document. Nothing here is computed until a client requests the document. */
@NullMarked
package gotourl.api.openapi;

import org.jspecify.annotations.NullMarked;

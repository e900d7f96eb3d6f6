/**
 * The API's requests and responses as plain data: JSON and NDJSON bodies, problems and parameters.
 * This package is independent of the resources and of the HTTP implementation.
 */
@NullMarked
package gotourl.api.message;

import org.jspecify.annotations.NullMarked;

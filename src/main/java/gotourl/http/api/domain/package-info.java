/** The API of domains. */
@NullMarked
package gotourl.http.api.domain;

import org.jspecify.annotations.NullMarked;

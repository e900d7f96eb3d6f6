/** The API of domains. */
@NullMarked
package gotourl.api.domain;

import org.jspecify.annotations.NullMarked;

/** The owners of links in requests and responses. */
@NullMarked
package gotourl.http.api.owner;

import org.jspecify.annotations.NullMarked;

@NullMarked
package gotourl.http.api.endpoint;

import org.jspecify.annotations.NullMarked;

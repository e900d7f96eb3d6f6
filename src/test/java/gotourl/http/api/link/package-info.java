@NullMarked
package gotourl.http.api.link;

import org.jspecify.annotations.NullMarked;

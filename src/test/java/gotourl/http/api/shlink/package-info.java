@NullMarked
package gotourl.http.api.shlink;

import org.jspecify.annotations.NullMarked;

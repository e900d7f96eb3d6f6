@NullMarked
package gotourl.http.tls;

import org.jspecify.annotations.NullMarked;

@NullMarked
package gotourl.http.proxy;

import org.jspecify.annotations.NullMarked;

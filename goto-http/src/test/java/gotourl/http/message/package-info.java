@NullMarked
package gotourl.http.message;

import org.jspecify.annotations.NullMarked;

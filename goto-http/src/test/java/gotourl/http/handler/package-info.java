@NullMarked
package gotourl.http.handler;

import org.jspecify.annotations.NullMarked;

@NullMarked
package gotourl.compat.shlink;

import org.jspecify.annotations.NullMarked;

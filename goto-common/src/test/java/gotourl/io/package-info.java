@NullMarked
package gotourl.io;

import org.jspecify.annotations.NullMarked;

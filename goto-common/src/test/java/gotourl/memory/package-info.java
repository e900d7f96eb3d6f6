@NullMarked
package gotourl.memory;

import org.jspecify.annotations.NullMarked;

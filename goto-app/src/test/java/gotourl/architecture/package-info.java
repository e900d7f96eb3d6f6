@NullMarked
package gotourl.architecture;

import org.jspecify.annotations.NullMarked;

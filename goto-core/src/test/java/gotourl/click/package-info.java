@NullMarked
package gotourl.click;

import org.jspecify.annotations.NullMarked;

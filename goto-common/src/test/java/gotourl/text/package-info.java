@NullMarked
package gotourl.text;

import org.jspecify.annotations.NullMarked;

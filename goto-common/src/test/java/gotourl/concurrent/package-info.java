@NullMarked
package gotourl.concurrent;

import org.jspecify.annotations.NullMarked;

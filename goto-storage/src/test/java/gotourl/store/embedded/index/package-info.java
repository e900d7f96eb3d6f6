@NullMarked
package gotourl.store.embedded.index;

import org.jspecify.annotations.NullMarked;

@NullMarked
package gotourl.store.clicks.columns;

import org.jspecify.annotations.NullMarked;

@NullMarked
package gotourl.store.clicks.summary;

import org.jspecify.annotations.NullMarked;

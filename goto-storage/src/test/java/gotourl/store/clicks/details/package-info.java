@NullMarked
package gotourl.store.clicks.details;

import org.jspecify.annotations.NullMarked;

/** Off-heap indexes that find a link's journal frame by short code hash or by link number. */
@NullMarked
package gotourl.store.embedded.index;

import org.jspecify.annotations.NullMarked;

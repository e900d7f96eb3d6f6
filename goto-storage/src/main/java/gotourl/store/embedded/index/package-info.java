/**
 * Off-heap indexes that find a link's journal frame by short code hash or by link number.
 *
 * <p>The two indexes take 20 bytes per link together. An entry is only a hint, which the frame's
 * checksum and code confirm. Shards grow at a load factor of 80%, because creating links is a tenth
 * slower at 90%. Huge pages do not speed up lookups, and make growth ten times slower.
 *
 * <p>The memory of deleted links is discarded or reused, but never unmapped while a reader may use
 * it. Readers take no lock, and instead check afterwards that what they read was not replaced.
 */
@NullMarked
package gotourl.store.embedded.index;

import org.jspecify.annotations.NullMarked;

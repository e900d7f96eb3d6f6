/**
 * Encodes and decodes the journal's records, which docs/internals/records.md specifies.
 *
 * <p>{@code RecordCodec} dispatches by kind, and {@code LinkFrameCodec} has the fields of a link.
 * {@code LinkFrame} and {@code FrameFields} read a link without decoding it. The tables of tags,
 * domains and credentials are here too, because records refer to their entries and limits.
 */
@NullMarked
package gotourl.store.embedded.record;

import org.jspecify.annotations.NullMarked;

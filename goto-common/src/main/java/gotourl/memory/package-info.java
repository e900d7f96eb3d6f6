/**
 * Utilities that limit heap usage: memory budgets, size estimates, and off-heap arrays and buffers.
 * See docs/design.md, "Heap limits".
 */
@NullMarked
package gotourl.memory;

import org.jspecify.annotations.NullMarked;

/** Utilities for threads, futures, batches and retries. They depend on no other Goto package. */
@NullMarked
package gotourl.concurrent;

import org.jspecify.annotations.NullMarked;

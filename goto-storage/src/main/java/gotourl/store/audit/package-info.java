/** The audit log of the embedded engine, in append-only files. */
@NullMarked
package gotourl.store.audit;

import org.jspecify.annotations.NullMarked;

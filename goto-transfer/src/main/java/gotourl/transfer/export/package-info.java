/** Export formats: Goto's own, CSV, and static exports that work without a server. */
@NullMarked
package gotourl.transfer.export;

import org.jspecify.annotations.NullMarked;

/** The audit log: its events, and the rules for recording and reading them. */
@NullMarked
package gotourl.audit;

import org.jspecify.annotations.NullMarked;

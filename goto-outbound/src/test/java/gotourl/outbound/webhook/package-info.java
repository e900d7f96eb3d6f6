@NullMarked
package gotourl.outbound.webhook;

import org.jspecify.annotations.NullMarked;

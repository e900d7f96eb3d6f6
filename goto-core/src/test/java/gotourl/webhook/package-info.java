@NullMarked
package gotourl.webhook;

import org.jspecify.annotations.NullMarked;

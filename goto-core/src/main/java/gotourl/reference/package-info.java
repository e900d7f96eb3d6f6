/** Keeps shares, webhooks and API keys in step with the tags that they name. */
@NullMarked
package gotourl.reference;

import org.jspecify.annotations.NullMarked;

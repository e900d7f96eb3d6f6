/** Implements {@link gotourl.webhook.WebhookStore} with files in the data directory. */
@NullMarked
package gotourl.store.webhook;

import org.jspecify.annotations.NullMarked;

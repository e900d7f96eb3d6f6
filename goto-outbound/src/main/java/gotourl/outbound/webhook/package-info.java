/** Sends the requests of webhooks through the outbound client, and so under its address policy. */
@NullMarked
package gotourl.outbound.webhook;

import org.jspecify.annotations.NullMarked;

/**
 * The cluster's event log and delivery state for webhooks. Start with {@link
 * gotourl.store.cassandra.webhook.CassandraWebhooks}.
 */
@NullMarked
package gotourl.store.cassandra.webhook;

import org.jspecify.annotations.NullMarked;

/** The routes with which admins manage webhooks and inspect their deliveries. */
@NullMarked
package gotourl.api.webhook;

import org.jspecify.annotations.NullMarked;

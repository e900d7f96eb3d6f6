/** The routes with which admins manage webhooks and inspect their deliveries. */
@NullMarked
package gotourl.http.api.webhook;

import org.jspecify.annotations.NullMarked;

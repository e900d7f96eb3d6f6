/**
 * The click model, click recording, and the interfaces of the click stores. A click is a request
 * that the server redirected to a link's target.
 *
 * <p>Each event loop copies request data into its own {@link gotourl.click.ClickRing}. One thread
 * reads all rings ({@link gotourl.click.ClickRings}) and converts each entry to a {@link
 * gotourl.click.Click}, which contains neither the IP address nor the user agent. {@link
 * gotourl.click.ClickStore} stores and queries the clicks.
 *
 * <p>This package does not depend on any other Goto package.
 */
@NullMarked
package gotourl.click;

import org.jspecify.annotations.NullMarked;

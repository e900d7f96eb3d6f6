/** Imports links from running Shlink and Kutt servers through their APIs. */
@NullMarked
package gotourl.transfer.remote;

import org.jspecify.annotations.NullMarked;

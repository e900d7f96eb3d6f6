/** The API keys, sessions and certificates that a cluster's servers share. */
@NullMarked
package gotourl.store.cassandra.access;

import org.jspecify.annotations.NullMarked;

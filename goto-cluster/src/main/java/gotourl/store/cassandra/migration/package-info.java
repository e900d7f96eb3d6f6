/** Copies the links, users and clicks of a data directory into a cluster. */
@NullMarked
package gotourl.store.cassandra.migration;

import org.jspecify.annotations.NullMarked;

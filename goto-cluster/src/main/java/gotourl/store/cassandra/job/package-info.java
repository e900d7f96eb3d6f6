/**
 * Makes the jobs of each server, with their reports and undo logs, visible on all servers of a
 * cluster.
 */
@NullMarked
package gotourl.store.cassandra.job;

import org.jspecify.annotations.NullMarked;

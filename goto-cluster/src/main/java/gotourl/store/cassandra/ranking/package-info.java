/**
 * Lists the links of a cluster by their clicks, and assigns links to the groups whose clicks are
 * aggregated.
 */
@NullMarked
package gotourl.store.cassandra.ranking;

import org.jspecify.annotations.NullMarked;

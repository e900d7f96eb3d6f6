/** Measures what clicks cost a cluster, for {@code bench/cluster clicks}. */
@NullMarked
package gotourl.bench.cluster;

import org.jspecify.annotations.NullMarked;

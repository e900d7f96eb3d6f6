@NullMarked
package gotourl.store.cassandra.click;

import org.jspecify.annotations.NullMarked;

/** Access to Apache Cassandra: the connection, statement execution and shared table helpers. */
@NullMarked
package gotourl.store.cassandra.session;

import org.jspecify.annotations.NullMarked;

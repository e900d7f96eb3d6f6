/**
 * Follows, presents and undoes the jobs of a server, for {@code goto jobs} and the commands that
 * start a job.
 */
@NullMarked
package gotourl.cli.job;

import org.jspecify.annotations.NullMarked;

/** The API of imports, exports, backups and the jobs that run them. */
@NullMarked
package gotourl.api.job;

import org.jspecify.annotations.NullMarked;

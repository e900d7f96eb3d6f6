/** The route that lists the audit log. */
@NullMarked
package gotourl.http.api.audit;

import org.jspecify.annotations.NullMarked;

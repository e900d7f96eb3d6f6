@NullMarked
package gotourl.api.route;

import org.jspecify.annotations.NullMarked;

@NullMarked
package gotourl.api.endpoint;

import org.jspecify.annotations.NullMarked;

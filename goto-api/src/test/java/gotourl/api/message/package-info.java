@NullMarked
package gotourl.api.message;

import org.jspecify.annotations.NullMarked;

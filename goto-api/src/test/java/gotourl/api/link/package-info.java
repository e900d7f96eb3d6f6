@NullMarked
package gotourl.api.link;

import org.jspecify.annotations.NullMarked;

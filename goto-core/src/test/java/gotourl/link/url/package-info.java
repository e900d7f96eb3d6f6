@NullMarked
package gotourl.link.url;

import org.jspecify.annotations.NullMarked;

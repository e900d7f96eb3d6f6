@NullMarked
package gotourl.server;

import org.jspecify.annotations.NullMarked;

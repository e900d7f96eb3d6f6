@NullMarked
package gotourl.transfer.remote;

import org.jspecify.annotations.NullMarked;

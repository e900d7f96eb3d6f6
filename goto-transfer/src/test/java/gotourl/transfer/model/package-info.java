@NullMarked
package gotourl.transfer.model;

import org.jspecify.annotations.NullMarked;

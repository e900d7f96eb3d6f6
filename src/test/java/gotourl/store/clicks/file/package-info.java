@NullMarked
package gotourl.store.clicks.file;

import org.jspecify.annotations.NullMarked;

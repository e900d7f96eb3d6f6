/** Tests of the answers to questions about clicks. */
@NullMarked
package gotourl.store.clicks;

import org.jspecify.annotations.NullMarked;

/** Tests of what the clicks say about links. */
@NullMarked
package gotourl.link.ranking;

import org.jspecify.annotations.NullMarked;

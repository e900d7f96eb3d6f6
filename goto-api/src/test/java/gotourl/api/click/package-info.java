/** Tests of what the API asks about clicks. */
@NullMarked
package gotourl.api.click;

import org.jspecify.annotations.NullMarked;

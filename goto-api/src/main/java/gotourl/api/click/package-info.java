/** The API of clicks: statistics, live totals, downloads and shares. */
@NullMarked
package gotourl.api.click;

import org.jspecify.annotations.NullMarked;

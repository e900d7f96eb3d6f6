/**
 * Types that all formats share: rows, unvalidated links and domains, and the outcome of each row.
 */
@NullMarked
package gotourl.transfer.model;

import org.jspecify.annotations.NullMarked;

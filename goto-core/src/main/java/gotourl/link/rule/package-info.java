/** Redirect rules, which choose a link's target based on the visitor. */
@NullMarked
package gotourl.link.rule;

import org.jspecify.annotations.NullMarked;

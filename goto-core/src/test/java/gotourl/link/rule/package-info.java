@NullMarked
package gotourl.link.rule;

import org.jspecify.annotations.NullMarked;

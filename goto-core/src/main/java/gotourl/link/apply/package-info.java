/**
 * The rules of {@code goto apply} for one link: how an entry of the file is merged into it, and
 * what is saved as the base of the next run. The command finds the link of each entry.
 */
@NullMarked
package gotourl.link.apply;

import org.jspecify.annotations.NullMarked;

/** Tests of the manual as a whole: its structure and its command-line examples. */
@NullMarked
package gotourl.docs;

import org.jspecify.annotations.NullMarked;

/** The commands that create, list and change links, and their tags, domains and UTM templates. */
@NullMarked
package gotourl.cli.links;

import org.jspecify.annotations.NullMarked;

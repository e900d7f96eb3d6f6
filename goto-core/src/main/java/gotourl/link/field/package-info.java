/** The table of link fields, which drives the API, the CLI options, export and import. */
@NullMarked
package gotourl.link.field;

import org.jspecify.annotations.NullMarked;

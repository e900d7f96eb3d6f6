/**
 * Connects the fuzz targets to Jazzer. Each target is in the package of its parser, so that the
 * parser can stay package-private.
 */
@NullMarked
package gotourl.fuzz;

import org.jspecify.annotations.NullMarked;

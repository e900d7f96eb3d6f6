/** The endpoint for AI assistants, whose tools call the native API. */
@NullMarked
package gotourl.compat.mcp;

import org.jspecify.annotations.NullMarked;

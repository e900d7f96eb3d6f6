@NullMarked
package gotourl.cli.client;

import org.jspecify.annotations.NullMarked;

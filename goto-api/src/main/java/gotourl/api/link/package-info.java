/** The API of links: single and bulk changes, history, QR codes, tags, owners and UTM templates. */
@NullMarked
package gotourl.api.link;

import org.jspecify.annotations.NullMarked;

/** TLS: certificates, keys, session tickets, and the choice between BoringSSL and the JDK. */
@NullMarked
package gotourl.http.tls;

import org.jspecify.annotations.NullMarked;

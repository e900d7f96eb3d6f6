@NullMarked
package gotourl.outbound.geoip;

import org.jspecify.annotations.NullMarked;

/** Downloads and refreshes the GeoIP database. See {@link gotourl.outbound.geoip.GeoIpUpdater}. */
@NullMarked
package gotourl.outbound.geoip;

import org.jspecify.annotations.NullMarked;

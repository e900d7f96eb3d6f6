/**
 * Derives a visitor's properties from a request, for redirect rules, bot detection and statistics.
 *
 * <p>{@link gotourl.visitor.VisitorFactory} creates a {@link gotourl.visitor.Visitor}, whose
 * properties are computed lazily. {@code Visitor} and {@link gotourl.visitor.DailyVisitors} are not
 * thread-safe, but everything else is. Only opening and reloading files blocks.
 *
 * <p>This package never stores or exposes a visitor's IP address, only values derived from it: the
 * country, CIDR matches, the traffic split bucket and the daily ID. All input is untrusted, so it
 * is read up to a fixed length and never matched with regular expressions.
 *
 * <p>{@link gotourl.visitor.UserAgent}, {@link gotourl.visitor.Referrer} and {@link
 * gotourl.visitor.PreferredLanguage} reduce headers to the values stored in statistics. {@link
 * gotourl.visitor.IpAddressParser} and {@link gotourl.visitor.AddressBlock} parse IP addresses and
 * ranges for the whole program.
 */
@NullMarked
package gotourl.visitor;

import org.jspecify.annotations.NullMarked;

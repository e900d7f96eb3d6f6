package gotourl.api.server;

import gotourl.link.rule.KnownPlaces;
import gotourl.link.service.SiteIcons;
import gotourl.visitor.CountryLookup;

/**
 * The optional features that are enabled on this server.
 *
 * @param clicks whether clicks are recorded
 * @param linkChecks whether targets are checked for broken links
 * @param shlinkApi whether the Shlink API is enabled
 * @param yourlsApi whether the YOURLS API is enabled
 */
public record Features(
    boolean clicks,
    KnownPlaces places,
    CountryLookup geoip,
    SiteIcons icons,
    boolean linkChecks,
    boolean shlinkApi,
    boolean yourlsApi) {}

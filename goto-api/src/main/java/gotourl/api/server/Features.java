package gotourl.api.server;

import gotourl.link.SiteIcons;

/**
 * The optional features that are enabled on this server.
 *
 * @param clicks whether clicks are recorded
 * @param countries whether the server can tell a visitor's country
 * @param linkChecks whether targets are checked for broken links
 * @param shlinkApi whether the Shlink API is enabled
 * @param yourlsApi whether the YOURLS API is enabled
 */
public record Features(
    boolean clicks,
    boolean countries,
    SiteIcons icons,
    boolean linkChecks,
    boolean shlinkApi,
    boolean yourlsApi) {}

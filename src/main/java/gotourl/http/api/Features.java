package gotourl.http.api;

import gotourl.link.SiteIcons;
import tools.jackson.core.JsonGenerator;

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
    boolean yourlsApi) {

  static final String SCHEMA =
      """
      {"type": "object", "description": "The optional features that are enabled on this server.", "required": ["clicks", "countries", "siteIcons", "linkChecks", "shlinkApi", "yourlsApi"], "properties": {
        "clicks": {"type": "boolean", "description": "Whether clicks are recorded."},
        "countries": {"type": "boolean", "description": "Whether the server can tell a visitor's country."},
        "siteIcons": {"type": "boolean", "description": "Whether titles and site icons are fetched."},
        "linkChecks": {"type": "boolean", "description": "Whether targets are checked for broken links."},
        "shlinkApi": {"type": "boolean", "description": "Whether the Shlink API is enabled."},
        "yourlsApi": {"type": "boolean", "description": "Whether the YOURLS API is enabled."}}}
      """;

  void write(JsonGenerator out) {
    out.writeStartObject();
    out.writeBooleanProperty("clicks", clicks);
    out.writeBooleanProperty("countries", countries);
    out.writeBooleanProperty("siteIcons", icons.isEnabled());
    out.writeBooleanProperty("linkChecks", linkChecks);
    out.writeBooleanProperty("shlinkApi", shlinkApi);
    out.writeBooleanProperty("yourlsApi", yourlsApi);
    out.writeEndObject();
  }
}

package gotourl.config;

import gotourl.http.handler.PublicOptions;
import gotourl.http.proxy.ManagementAccess;
import gotourl.visitor.AddressBlock;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses the settings that protect a server on the public internet. */
final class PublicSettings {

  /** An email address that needs no escaping in a mailto URL. */
  private static final Pattern EMAIL = Pattern.compile("[\\w.+'-]+@[\\p{L}\\p{N}.-]+");

  private PublicSettings() {}

  static PublicOptions of(SettingValues values) {
    List<Optional<AddressBlock>> clients =
        values.readAll(
            Setting.MANAGEMENT_ALLOW,
            text ->
                text.equals("unix") ? Optional.empty() : Optional.of(SettingParsers.range(text)));
    return new PublicOptions(
        new ManagementAccess(
            clients.stream().flatMap(Optional::stream).toList(),
            clients.contains(Optional.empty())),
        values.read(Setting.ADD_LIMIT, SettingParsers::rate),
        values.read(Setting.ABUSE_CONTACT, PublicSettings::contact));
  }

  private static String contact(String text) throws InvalidSettingException {
    if (text.isEmpty() || EMAIL.matcher(text).matches()) {
      return text;
    }
    try {
      if (text.matches("https?://.+") && new URI(text).getRawAuthority() != null) {
        return text;
      }
    } catch (URISyntaxException e) {
      throw new InvalidSettingException("is not a valid URL: " + e.getReason());
    }
    throw new InvalidSettingException(
        "must be an email address, or a URL that starts with https:// or http://");
  }
}

package gotourl.config;

import gotourl.acme.AcmeOptions;
import gotourl.acme.PublicName;
import gotourl.http.Listener;
import gotourl.link.url.BaseUrl;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings for automatic certificates.
 *
 * @param acme the ACME certificate authority, or empty if none is used
 * @param webroot the directory in which another ACME client stores its challenge responses, or
 *     {@code null}
 * @param listener an additional listener for challenges, which is skipped if its port is in use, or
 *     {@code null}
 * @param warnings reasons why certificate orders will probably fail. They do not prevent startup,
 *     because port 80 may be forwarded and the account may already exist
 */
public record CertificateSettings(
    Optional<AcmeOptions> acme,
    @Nullable Path webroot,
    @Nullable Listener listener,
    List<String> warnings) {

  /** Matches email addresses at the reserved domains of RFC 2606. */
  private static final Pattern RESERVED_CONTACT =
      Pattern.compile(
          ".*(@example\\.(com|net|org)|\\.(example|invalid|localhost|test))",
          Pattern.CASE_INSENSITIVE);

  static CertificateSettings of(SettingValues values, BaseUrl base, ListenerSettings listening) {
    Optional<AcmeOptions> acme = acme(values, base);
    return new CertificateSettings(
        acme,
        values.read(Setting.ACME_WEBROOT, SettingParsers::optionalPath).orElse(null),
        listening.optional(),
        acme.map(options -> warnings(options, listening)).orElse(List.of()));
  }

  private static List<String> warnings(AcmeOptions acme, ListenerSettings listening) {
    List<String> warnings = new ArrayList<>();
    if (!listening.answersChallenges()) {
      warnings.add(
          "-acme: no listener answers challenges on port 80, so orders will fail; set"
              + " -https-redirect :80 (GOTO_HTTPS_REDIRECT=:80), unless port 80 is forwarded to a"
              + " plain HTTP listener of this server");
    }
    boolean isLetsEncrypt =
        acme.directory().getHost().toLowerCase(Locale.ROOT).endsWith(".api.letsencrypt.org");
    if (isLetsEncrypt && RESERVED_CONTACT.matcher(acme.email()).matches()) {
      warnings.add(
          "-acme: Let's Encrypt refuses the contact \""
              + acme.email()
              + "\" because its domain is reserved for examples; use your own email address");
    }
    return List.copyOf(warnings);
  }

  private static Optional<AcmeOptions> acme(SettingValues values, BaseUrl base) {
    if (!values.isGiven(Setting.ACME)) {
      requireAcme(values, Setting.ACME_DIRECTORY);
      requireAcme(values, Setting.ACME_EAB_FILE);
      requireAcme(values, Setting.ACME_PROFILE);
      return Optional.empty();
    }
    requireHttpsWithoutCertificateFiles(values);
    requirePublicHost(values, base);
    return Optional.of(
        new AcmeOptions(
            values.read(Setting.ACME, AcmeSettingParsers::email),
            values.read(Setting.ACME_DIRECTORY, AcmeSettingParsers::directory),
            values.read(Setting.ACME_EAB_FILE, AcmeSettingParsers::accountBinding),
            values.read(Setting.ACME_PROFILE, AcmeSettingParsers::profile)));
  }

  private static void requireAcme(SettingValues values, Setting setting) {
    if (!setting.isDefault(values.read(setting, text -> text))) {
      values.addError(setting, "requires -acme");
    }
  }

  private static void requireHttpsWithoutCertificateFiles(SettingValues values) {
    if (!values.isGiven(Setting.HTTPS)) {
      values.addError(Setting.ACME, "requires -https");
    }
    if (values.isGiven(Setting.TLS_CERT) || values.isGiven(Setting.TLS_KEY)) {
      values.addError(Setting.ACME, "cannot be combined with -tls-cert and -tls-key");
    }
  }

  private static void requirePublicHost(SettingValues values, BaseUrl base) {
    if (!PublicName.isPublic(base.host())) {
      values.addError(
          Setting.ACME,
          "cannot obtain a certificate for "
              + base.host()
              + "; set -host to a public host name, such as https://go.example");
    }
  }
}

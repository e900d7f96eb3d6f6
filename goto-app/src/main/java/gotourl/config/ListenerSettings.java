package gotourl.config;

import gotourl.http.Listener;
import gotourl.http.tls.Certificate.CertificateFiles;
import gotourl.link.url.BaseUrl;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The listeners and their TLS settings. They are parsed together because they depend on each other.
 *
 * @param optional the {@code -acme-http} listener, which is skipped if its port is in use, or
 *     {@code null}
 * @param certificate the certificate files, or {@code null} if there are none
 */
record ListenerSettings(
    List<Listener> listeners,
    @Nullable Listener optional,
    @Nullable CertificateFiles certificate,
    int hstsSeconds) {

  /**
   * A placeholder for an invalid listener. It is never used, because the server does not start with
   * invalid settings.
   */
  private static final Listener PLACEHOLDER_LISTENER =
      new Listener(Listener.Kind.PLAIN, new InetSocketAddress(0));

  /**
   * The only port on which an ACME certificate authority validates HTTP challenges (RFC 8555,
   * section 8.3).
   */
  private static final int CHALLENGE_PORT = 80;

  private static final Listener CHALLENGE_LISTENER =
      new Listener(Listener.Kind.TO_HTTPS, new InetSocketAddress(CHALLENGE_PORT));

  static ListenerSettings of(SettingValues values, BaseUrl base) {
    List<Listener> tls = listeners(values, Setting.HTTPS, Listener.Kind.TLS);
    List<Listener> toHttps = listeners(values, Setting.HTTPS_REDIRECT, Listener.Kind.TO_HTTPS);
    boolean needsPlain =
        values.isGiven(Setting.ACME)
            && !values.isGiven(Setting.HTTP)
            && !values.isGiven(Setting.ACME_HTTP)
            && !values.isGiven(Setting.HTTPS_REDIRECT);
    if (needsPlain) {
      toHttps = List.of(CHALLENGE_LISTENER);
    }
    List<Listener> all = new ArrayList<>();
    // If an HTTPS or redirect listener is configured, plain HTTP is served only if -http is set.
    if (values.isGiven(Setting.HTTP) || (tls.isEmpty() && toHttps.isEmpty())) {
      all.addAll(listeners(values, Setting.HTTP, Listener.Kind.PLAIN));
    }
    all.addAll(tls);
    all.addAll(toHttps);
    if (values.isGiven(Setting.HTTPS_REDIRECT)) {
      requireHttpsHost(values, base, Setting.HTTPS_REDIRECT, "redirects");
    } else if (needsPlain) {
      requireHttpsHost(values, base, Setting.ACME, "redirects plain HTTP");
    }
    int hsts = values.read(Setting.HSTS, SettingParsers::hsts);
    if (hsts != 0 && !values.isGiven(Setting.HTTPS)) {
      values.addError(Setting.HSTS, "requires -https");
    }
    CertificateFiles certificate = certificate(values);
    Listener optional = optional(values, base, all);
    return values.errors().isEmpty()
        ? new ListenerSettings(all, optional, certificate, hsts)
        : new ListenerSettings(List.of(PLACEHOLDER_LISTENER), null, null, 0);
  }

  /**
   * Returns the {@code -acme-http} listener, or {@code null} if it is not needed or not usable. A
   * conflict with another listener is never an error, because the systemd unit and the container
   * image always set this flag.
   */
  private static @Nullable Listener optional(
      SettingValues values, BaseUrl base, List<Listener> others) {
    Optional<InetSocketAddress> address =
        values.read(
            Setting.ACME_HTTP,
            text -> text.isEmpty() ? Optional.empty() : Optional.of(ListenAddress.internet(text)));
    if (address.isEmpty()
        || !values.isGiven(Setting.ACME)
        || values.isGiven(Setting.HTTPS_REDIRECT)
        || httpsHostError(base).isPresent()) {
      return null;
    }
    int port = address.get().getPort();
    boolean isTaken = port != 0 && addresses(others.stream()).anyMatch(a -> a.getPort() == port);
    return isTaken ? null : new Listener(Listener.Kind.TO_HTTPS, address.get());
  }

  /** Returns whether a remote certificate authority can reach one of the listeners on port 80. */
  boolean answersChallenges() {
    Stream<Listener> all = Stream.concat(listeners.stream(), Stream.ofNullable(optional));
    return addresses(all.filter(listener -> listener.kind() != Listener.Kind.TLS))
        .anyMatch(a -> a.getPort() == CHALLENGE_PORT && !a.getAddress().isLoopbackAddress());
  }

  private static Stream<InetSocketAddress> addresses(Stream<Listener> listeners) {
    return listeners
        .map(Listener::address)
        .filter(InetSocketAddress.class::isInstance)
        .map(InetSocketAddress.class::cast);
  }

  private static List<Listener> listeners(
      SettingValues values, Setting setting, Listener.Kind kind) {
    return values.readAll(setting, text -> new Listener(kind, ListenAddress.parse(text)));
  }

  private static void requireHttpsHost(
      SettingValues values, BaseUrl base, Setting setting, String what) {
    httpsHostError(base)
        .ifPresent(error -> values.addError(setting, what + " to the host in -host, but " + error));
  }

  /** Returns the reason why an HTTPS redirect to this host is impossible, if there is one. */
  private static Optional<String> httpsHostError(BaseUrl base) {
    try {
      var _ = base.secure();
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static @Nullable CertificateFiles certificate(SettingValues values) {
    Optional<Path> chain = values.read(Setting.TLS_CERT, SettingParsers::optionalPath);
    Optional<Path> privateKey = values.read(Setting.TLS_KEY, SettingParsers::optionalPath);
    if (values.isGiven(Setting.ACME)) {
      return null; // CertificateSettings reports conflicts with -acme.
    }
    if (values.isGiven(Setting.HTTPS)
        && !values.isGiven(Setting.TLS_CERT)
        && !values.isGiven(Setting.TLS_KEY)) {
      values.addError(Setting.HTTPS, "requires -acme, or -tls-cert and -tls-key");
    } else if (values.isGiven(Setting.HTTPS)) {
      requireGiven(values, Setting.HTTPS, Setting.TLS_CERT);
      requireGiven(values, Setting.HTTPS, Setting.TLS_KEY);
    } else {
      requireHttps(values, Setting.TLS_CERT);
      requireHttps(values, Setting.TLS_KEY);
    }
    return values.isGiven(Setting.HTTPS) && chain.isPresent() && privateKey.isPresent()
        ? new CertificateFiles(chain.get(), privateKey.get())
        : null;
  }

  private static void requireGiven(SettingValues values, Setting by, Setting needed) {
    if (!values.isGiven(needed)) {
      values.addError(by, "requires -" + needed.key());
    }
  }

  private static void requireHttps(SettingValues values, Setting setting) {
    if (values.isGiven(setting)) {
      values.addError(setting, "requires -https");
    }
  }
}

package gotourl.http.tls;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.OpenSslServerSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

public enum Tls {
  BORINGSSL("BoringSSL", SslProvider.OPENSSL_REFCNT),
  JDK("the JDK", SslProvider.JDK);

  private static final List<String> VERSIONS = List.of("TLSv1.3", "TLSv1.2");

  /**
   * The cipher suites with forward secrecy and authenticated encryption, fastest first. All of them
   * are allowed in HTTP/2.
   */
  private static final List<String> SUITES =
      List.of(
          "TLS_AES_128_GCM_SHA256",
          "TLS_AES_256_GCM_SHA384",
          "TLS_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

  /**
   * The size of the TLS session cache, which is needed only for the few clients that do not support
   * session tickets. A thousand sessions use about 1 MiB.
   */
  static final int MAX_SESSIONS = 1_024;

  /** The system property that stops TLS 1.2 clients from renegotiating repeatedly with the JDK. */
  private static final String REJECT_RENEGOTIATION = "jdk.tls.rejectClientInitiatedRenegotiation";

  /**
   * The type of the key stores in memory. The default type would protect the key with thousands of
   * rounds of PBKDF2, under an empty password.
   */
  private static final String KEY_STORE = "JKS";

  private final String displayName;
  private final SslProvider provider;

  Tls(String displayName, SslProvider provider) {
    this.displayName = displayName;
    this.provider = provider;
  }

  public static Tls best() {
    return OpenSsl.isAvailable() ? BORINGSSL : JDK;
  }

  String displayName() {
    return displayName;
  }

  /**
   * Creates a TLS context for new connections. The caller must release the context after replacing
   * it. Open connections keep the old context alive until they close.
   *
   * @param maxSessions the size of the session cache for clients that do not support tickets
   */
  SslContext context(TlsIdentity identity, int maxSessions) throws SSLException {
    if (this == JDK && System.getProperty(REJECT_RENEGOTIATION) == null) {
      System.setProperty(REJECT_RENEGOTIATION, "true");
    }
    requireInOrder(identity.chain());
    X509Certificate[] chain = identity.chain().toArray(X509Certificate[]::new);
    SslContextBuilder builder =
        SslContextBuilder.forServer(identity.privateKey(), chain)
            .keyStoreType(KEY_STORE)
            .trustManager(withoutAuthorities())
            .sslProvider(provider)
            .protocols(VERSIONS)
            .ciphers(SUITES, SupportedCipherSuiteFilter.INSTANCE)
            .sessionCacheSize(maxSessions)
            .applicationProtocolConfig(
                new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    SelectorFailureBehavior.NO_ADVERTISE,
                    SelectedListenerFailureBehavior.ACCEPT,
                    Protocol.names()));
    if (this == BORINGSSL) {
      // Run handshake tasks inline. There is no executor for them, so they would end up on the
      // event loop anyway.
      builder.option(OpenSslContextOption.USE_TASKS, false);
    }
    SslContext context = builder.build();
    if (context.sessionContext() instanceof OpenSslServerSessionContext sessions) {
      // Netty ties sessions to a custom trust manager, so a new certificate would end them.
      sessions.setSessionIdContext("goto".getBytes(StandardCharsets.US_ASCII));
    }
    return context;
  }

  private static void requireInOrder(List<X509Certificate> chain) throws SSLException {
    for (int i = 1; i < chain.size(); i++) {
      if (!chain
          .get(i - 1)
          .getIssuerX500Principal()
          .equals(chain.get(i).getSubjectX500Principal())) {
        throw new SSLException(
            "certificate %d is not the issuer of certificate %d; put each certificate before its issuer"
                .formatted(i + 1, i));
      }
    }
  }

  /** The server asks for no client certificates, so it need not load the system's authorities. */
  private static TrustManagerFactory withoutAuthorities() throws SSLException {
    try {
      KeyStore empty = KeyStore.getInstance(KEY_STORE);
      empty.load(null, null);
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(empty);
      return trust;
    } catch (GeneralSecurityException | IOException e) {
      throw new SSLException(e);
    }
  }

  /** The protocols offered inside TLS, in order of preference; selected by ALPN (RFC 7301). */
  public enum Protocol {
    HTTP_2("h2"),
    HTTP_1_1("http/1.1");

    private final String name;

    Protocol(String name) {
      this.name = name;
    }

    static List<String> names() {
      return Stream.of(values()).map(protocol -> protocol.name).toList();
    }

    /** Returns the negotiated protocol, or HTTP/1.1 if the client does not support ALPN. */
    public static Protocol of(@Nullable String name) {
      for (Protocol protocol : values()) {
        if (protocol.name.equals(name)) {
          return protocol;
        }
      }
      return HTTP_1_1;
    }
  }
}

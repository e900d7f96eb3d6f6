package gotourl.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.url.RequestUrl;
import gotourl.support.LogLines;
import java.net.ProxySelector;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the proxy settings are read. These tests open no connection. */
class HttpProxyTest {

  private final Properties properties = new Properties();

  private HttpProxy proxy(Map<String, String> environment) {
    return HttpProxy.of(environment, properties).orElseThrow();
  }

  private static RequestUrl url(String text) {
    return RequestUrl.parse(text).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "proxy.test:3128, http://proxy.test:3128,",
    "https://proxy.test/, https://proxy.test,",
    "http://a@[::1]:1, http://[::1]:1, Basic YTo=",
    "a:%40+%@/@proxy.test, http://proxy.test, Basic YTpAKyVALw=="
  })
  void theVariableIsAUrlWithOptionalCredentials(String value, String url, String authorization) {
    HttpProxy proxy = proxy(Map.of("HTTPS_PROXY", value));
    assertThat(proxy.url()).hasToString(url);
    assertThat(proxy.headers().get("Proxy-Authorization")).isEqualTo(authorization);
  }

  @Test
  void propertiesComeFirstAndThenLowercaseVariables() {
    assertThat(HttpProxy.of(Map.of("HTTPS_PROXY", "", "HTTP_PROXY", "a"), properties)).isEmpty();
    Map<String, String> environment =
        Map.of("https_proxy", "a", "HTTPS_PROXY", "b", "no_proxy", "*");
    assertThat(proxy(environment).url()).hasToString("http://a");

    properties.putAll(Map.of("https.proxyHost", "::1", "https.proxyPort", "8080"));
    properties.put("http.nonProxyHosts", "ID.test|*.corp|10.*");
    HttpProxy proxy = proxy(environment);
    assertThat(proxy.url()).hasToString("http://[::1]:8080");
    assertThat(new String[] {"id.test", "a.corp", "10.1.2.3", "a.id.test", "idxtest"})
        .filteredOn(host -> proxy.isUsedFor(url("https://" + host)))
        .containsExactly("a.id.test", "idxtest");
  }

  @Test
  void asksASelectorAboutAHostThatIsInvalidInAUri() {
    RequestUrl url = RequestUrl.parse("http://{a}.example/").orElseThrow();
    assertThat(HttpProxy.selectedBy(ProxySelector.of(null), url)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"socks5://a:hunter2@proxy.test", "http://a:hunter2@proxy.test:port"})
  void anUnusableValueIsIgnoredWithAWarningThatHidesIt(String value) {
    try (LogLines log = LogLines.of(HttpProxy.class)) {
      assertThat(HttpProxy.of(Map.of("HTTPS_PROXY", value), properties)).isEmpty();
      assertThat(log.lines())
          .singleElement()
          .asString()
          .contains("HTTPS_PROXY is ignored")
          .doesNotContain("hunter2");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''               | https://id.test          | true
          ''               | http://id.test           | false
          ''               | https://localhost:8443   | false
          ''               | https://id.localhost     | false
          ''               | https://127.0.0.9        | false
          ''               | https://[::1]            | false
          *                | https://id.test          | false
          a.test, ID.test  | https://id.test          | false
          id.test          | https://a.id.test        | false
          id.test          | https://paid.test        | true
          .id.test         | https://id.test          | false
          *.id.test        | https://a.id.test        | false
          id.test:8443     | https://id.test:8443     | false
          id.test:8443     | https://id.test          | true
          192.0.2.0/24     | https://192.0.2.7        | false
          192.0.2.0/24     | https://198.51.100.7     | true
          2001:db8::1      | https://[2001:db8::1]    | false
          [2001:db8::1]:81 | https://[2001:db8::1]:81 | false
          """)
  void noProxyListsTheHostsThatAreReachedDirectly(String list, String url, boolean isProxied) {
    assertThat(proxy(Map.of("HTTPS_PROXY", "proxy.test", "NO_PROXY", list)).isUsedFor(url(url)))
        .isEqualTo(isProxied);
  }
}

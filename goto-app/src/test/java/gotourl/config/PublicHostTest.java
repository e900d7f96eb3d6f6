package gotourl.config;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.url.BaseUrl;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PublicHostTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost",
        "localhost:3000",
        "LOCALHOST:1",
        "127.0.0.1:80",
        "127.8.9.1",
        "[::1]:1"
      })
  void loopbackHostsAreLocal(String authority) {
    assertThat(PublicHost.isLocal(new BaseUrl("http", authority))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"go.example", "localhost.example:80", "127.0.0.1.example", "[::2]", "10.0.0.1:80"})
  void otherHostsAreNotLocal(String authority) {
    assertThat(PublicHost.isLocal(new BaseUrl("https", authority))).isFalse();
  }
}

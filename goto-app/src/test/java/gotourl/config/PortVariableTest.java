package gotourl.config;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.Listener;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortVariableTest {

  @ParameterizedTest
  @CsvSource({
    ":$PORT,          8080,     8080",
    ":${PORT},        8080,     8080",
    "127.0.0.1:$PORT, 8080,     8080",
    ":$PORT,          '',       3000",
    "'',              8080,     3000",
    "'',              nonsense, 3000",
    ":4000,           8080,     4000"
  })
  void variableAppliesOnlyIfTheAddressNamesIt(String address, String variable, int port) {
    var loaded = Configuration.load(Map.of(), Map.of("GOTO_HTTP", address, "PORT", variable));
    Configuration configuration = ((Configuration.Valid) loaded).configuration();
    Listener listener = configuration.http().listeners().getFirst();
    assertThat(((InetSocketAddress) listener.address()).getPort()).isEqualTo(port);
    assertThat(configuration.host()).isEqualTo("localhost:" + port);
  }

  @Test
  void socketPathsStayLiteral() {
    assertThat(ListenAddress.withPort("unix:$PORT, unix:/a:$PORT, :$PORT", Map.of("PORT", "80")))
        .isEqualTo("unix:$PORT, unix:/a:$PORT, :80");
  }

  @Test
  void invalidPortIsAnError() {
    var loaded = Configuration.load(Map.of(Setting.HTTP, ":$PORT"), Map.of("PORT", "web"));
    assertThat(((Configuration.Invalid) loaded).errors())
        .isEqualTo(List.of("-http: \":web\" must end with a port from 0 to 65535"));
  }
}

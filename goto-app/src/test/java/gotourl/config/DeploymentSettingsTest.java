package gotourl.config;

import static gotourl.config.ListenerSettingsTest.listener;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.Listener;
import gotourl.http.Listener.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests which listeners the server gets from the settings in the systemd unit, in the container
 * image, and in the examples for both.
 */
class DeploymentSettingsTest {

  private static final Map<String, String> ACME =
      Map.of("GOTO_HOST", "https://go.example", "GOTO_HTTPS", ":443", "GOTO_ACME", "me@go.example");

  private static final Listener PORT_3000 = listener(Kind.PLAIN, ":3000");
  private static final Listener PORT_443 = listener(Kind.TLS, ":443");
  private static final Listener PORT_80 = listener(Kind.TO_HTTPS, ":80");

  @Test
  void threeVariablesOpenPorts80And443OfTheService() throws IOException {
    assertThat(listeners(unit(), ACME)).containsExactly(PORT_3000, PORT_443, PORT_80);
  }

  @Test
  void threeVariablesOpenPorts80And443OfTheImage() throws IOException {
    assertThat(listeners(image(), ACME)).containsExactly(PORT_443, PORT_80);
    assertThat(listeners(image(), ACME, Map.of("GOTO_HTTP", ":3000")))
        .containsExactly(PORT_3000, PORT_443, PORT_80);
  }

  @Test
  void existingInstallationsKeepTheirListeners() throws IOException {
    assertThat(listeners(unit(), Map.of())).containsExactly(PORT_3000);
    assertThat(listeners(image(), Map.of())).containsExactly(PORT_3000);
    assertThat(
            listeners(
                unit(), Map.of("GOTO_HTTPS", ":443", "GOTO_TLS_CERT", "c", "GOTO_TLS_KEY", "k")))
        .containsExactly(PORT_3000, PORT_443);
    assertThat(listeners(unit(), ACME, Map.of("GOTO_HTTP", ":80")))
        .containsExactly(listener(Kind.PLAIN, ":80"), PORT_443);
    assertThat(listeners(unit(), ACME, Map.of("GOTO_HTTPS_REDIRECT", ":8080")))
        .containsExactly(PORT_3000, PORT_443, listener(Kind.TO_HTTPS, ":8080"));
    assertThat(listeners(unit(), ACME, Map.of("GOTO_HOST", "go.example:3000")))
        .containsExactly(PORT_3000, PORT_443);
    assertThat(listeners(unit(), ACME, Map.of("GOTO_ACME_HTTP", "")))
        .containsExactly(PORT_3000, PORT_443);
  }

  @Test
  void theExampleInTheEnvironmentFileWorks() throws IOException {
    Map<String, String> example = variables(paragraph("packaging/environment", "#GOTO_ACME="));
    Map<String, String> own = Map.of("GOTO_HOST", "go.example", "GOTO_ACME", "me@go.example");
    assertThat(listeners(unit(), example, own)).containsExactly(PORT_3000, PORT_443, PORT_80);
  }

  @Test
  void theExampleInTheComposeFileListensOnThePortsThatItPublishes() throws IOException {
    String example = paragraph("compose.yaml", "GOTO_ACME: ");
    assertThat(example).contains("\"80:80\"", "\"443:443\"");
    assertThat(listeners(image(), variables(example), Map.of("GOTO_ACME", "me@go.example")))
        .containsExactly(PORT_3000, PORT_443, PORT_80);
  }

  @Test
  void theExamplesOfAReplicaAreValid() throws IOException {
    for (String file : List.of("compose.yaml", "packaging/environment")) {
      Map<String, String> example = variables(paragraph(file, "GOTO_REPLICA"));
      assertThat(example).containsKeys("GOTO_REPLICA", "GOTO_REPLICA_ENDPOINT");
      assertThat(listeners(unit(), example)).containsExactly(PORT_3000);
    }
  }

  private static Map<String, String> unit() throws IOException {
    return variables(lines("packaging/goto.service", "Environment="));
  }

  private static Map<String, String> image() throws IOException {
    return variables(lines("packaging/Dockerfile", "ENV "));
  }

  private static String lines(String file, String prefix) throws IOException {
    List<String> lines = Files.readAllLines(Path.of(file));
    return String.join("\n", lines.stream().filter(line -> line.startsWith(prefix)).toList());
  }

  private static String paragraph(String file, String text) throws IOException {
    return Stream.of(Files.readString(Path.of(file)).split("\n\n", -1))
        .filter(paragraph -> paragraph.contains(text))
        .findFirst()
        .orElseThrow();
  }

  private static Map<String, String> variables(String text) {
    Map<String, String> variables = new HashMap<>();
    Pattern.compile("(GOTO_\\w+)(?:=|: )\"?([^\\s\"]+)")
        .matcher(text)
        .results()
        .forEach(match -> variables.put(match.group(1), match.group(2)));
    return variables;
  }

  @SafeVarargs
  private static List<Listener> listeners(Map<String, String>... layers) {
    Map<String, String> environment = new HashMap<>();
    for (Map<String, String> layer : layers) {
      environment.putAll(layer);
    }
    Configuration.Loaded loaded = Configuration.load(Map.of(), environment);
    assertThat(loaded).isInstanceOf(Configuration.Valid.class);
    assertThat(loaded.warnings()).isEmpty();
    Configuration configuration = ((Configuration.Valid) loaded).configuration();
    return Stream.concat(
            configuration.http().listeners().stream(),
            Stream.ofNullable(configuration.certificates().listener()))
        .toList();
  }
}

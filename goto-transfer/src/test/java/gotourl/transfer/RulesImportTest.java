package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.rule.Rules;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the redirect rules of links in JSON, YAML and TOML files. */
class RulesImportTest {
  private static final String RULES =
      """
      [{"longUrl": "http://t/ios", "conditions": [{"type": "device", "value": "ios"}]},\
       {"longUrl": "http://t/b", "conditions": [{"type": "share", "value": "50"}]}]\
      """;

  private static final String YAML =
      """
      - shortCode: a
        longUrl: http://t/
        maxVisits: 5
        rules:
          - longUrl: http://t/ios
            conditions: [{type: device, value: ios}]
          - longUrl: http://t/b
            conditions:
              - type: share
                value: 50
        title: App
      """;

  private static Rules rulesOf(ImportServer server) throws IOException {
    return server.content("a").settings().rules();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        YAML,
        "a:\n  url: http://t/\n  rules: " + RULES + "\n  title: App\n",
        "[{\"code\": \"a\", \"url\": \"http://t/\", \"rules\": " + RULES + ", \"name\": \"App\"}]",
        """
        [[links]]
        code = "a"
        url = "http://t/"
        title = "App"
        [[links.rules]]
        longUrl = "http://t/ios"
        conditions = [{type = "device", value = "ios"}]
        [[links.rules]]
        longUrl = "http://t/b"
        conditions = [{type = "share", value = "50"}]
        """
      })
  void everyFormatKeepsRulesAsAnExportDoes(String file) throws IOException {
    String export = "{\"shortCode\": \"a\", \"longUrl\": \"http://t/\", \"rules\": " + RULES + "}";
    ImportServer server = ImportServer.with(file);
    ColumnReadingTest.Result first = ColumnReadingTest.read(file.getBytes(UTF_8), "");

    assertThat(rulesOf(server).rules())
        .hasSize(2)
        .isEqualTo(rulesOf(ImportServer.with(export)).rules());
    assertThat(server.content("a").metadata().title()).isEqualTo("App");
    assertThat(first.report()).noneMatch(line -> line.startsWith("WARNING"));
    assertThat(ColumnReadingTest.read(file.getBytes(UTF_8), first.mapping())).isEqualTo(first);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{longUrl: 'http://t/x', conditions: [{type: weather, value: rain}]}]",
        "[{longUrl: 'http://t/x', conditions: []}]",
        "[{url: 'http://t/x', country: DE}]",
        "{longUrl: 'http://t/x', conditions: [{type: device, value: ios}]}",
        "[{}]",
        "[ios]",
        "'[] []'",
        "ios",
        "2"
      })
  void aRuleThatCannotBeReadRejectsItsRow(String rules) throws IOException {
    String file =
        """
        - {code: a, rules: %s, url: 'http://t/'}
        - {code: b, rules: [], url: 'http://t/'}
        - {code: c, rules: null, url: 'http://t/'}
        """
            .formatted(rules);
    ImportServer server = ImportServer.with(file);

    assertThat(server.contents()).containsOnlyKeys("b", "c");
    assertThat(server.messages()).anyMatch(line -> line.matches(".*code \"a\".*rules.*"));
    assertThat(server.load(file.getBytes(UTF_8), ImportServer.columns("ignore=rules")).contents())
        .containsKey("a");
  }

  @Test
  void anApiResponseInYamlKeepsItsRulesAndCodes() throws IOException {
    ImportServer server =
        ImportServer.with(
            YAML
                + "  hasPassword: false\n  visitsCounted: 0\n  aliases: [b, c]\n  formerCodes: [d]\n");

    assertThat(rulesOf(server).rules()).hasSize(2);
    assertThat(server.content("a").metadata().aliases()).containsExactly("b", "c");
    assertThat(server.content("a").metadata().previousCodes()).containsExactly("d");
  }

  @Test
  void aPatternsRulesAreNotLostToAnotherRowWithItsCode() {
    String file =
        "- {code: /a, url: 'http://t/'}\n- {code: /a/*, url: 'http://t/*', rules: " + RULES + "}\n";

    assertThat(ColumnReadingTest.read(file.getBytes(UTF_8), "").report())
        .anyMatch(line -> line.startsWith("TAKEN"));
  }
}

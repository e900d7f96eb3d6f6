package gotourl.transfer.redirects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The YAML that {@code goto apply} reads and writes. */
class StrictYamlTest {

  private static String json(String yaml) throws IOException {
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    YamlToJson.convertStrictly(new StringReader(yaml), json, 1_000, Set.of("password"));
    return json.toString(UTF_8).strip();
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "Null", "NULL", "~", "!!null", "!!null ''"})
  void everySpellingOfNullIsNull(String value) throws IOException {
    assertThat(json("password: " + value)).isEqualTo("{\"password\":null}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'Null'", "\"Null\"", "!!str Null"})
  void aQuotedNullIsText(String value) throws IOException {
    assertThat(json("password: " + value)).isEqualTo("{\"password\":\"Null\"}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "#x7", "&x7"})
  void anEmptyValueIsRefusedOnlyWhereOneIsNeeded(String value) throws IOException {
    assertThat(json("note: " + value)).isEqualTo("{\"note\":null}");
    assertThatIOException()
        .isThrownBy(() -> json("a: b\npassword: " + value + "\nc: d"))
        .withMessageContainingAll("line 2", "password has no value", "in quotes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"!ENV x", "!x7", "! x", "!!binary eA==", "!include [a]", "!vault {a: b}"})
  void theTagsOfOtherProgramsAreRefused(String value) {
    assertThatIOException()
        .isThrownBy(() -> json("a: b\ntitle: " + value))
        .withMessageContainingAll("line 2", "tag");
  }

  @Test
  void expandedAliasesCountTowardTheLimit() {
    assertThatIOException()
        .isThrownBy(() -> json("- &a " + "x".repeat(400) + "\n- *a\n- *a\n"))
        .withMessageContainingAll("line 3", "more than 1000 bytes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "On", "y", "12:30", "1_000", "0b1", "007", "2030-03-04", "Null"})
  void textThatAnyVersionOfYamlConvertsIsQuoted(String text) {
    assertThat(JsonToYaml.convert(List.of(text))).isEqualTo("- '" + text + "'\n");
  }

  @Test
  void otherValuesAreNotQuoted() {
    assertThat(JsonToYaml.convert(List.of("docs", "https://t.test/", true)))
        .isEqualTo("- docs\n- https://t.test/\n- true\n");
  }
}

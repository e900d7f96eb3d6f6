package gotourl.api.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.api.message.StreamingApiRequest.CallAbortedException;
import gotourl.json.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonArrayLinesTest {

  /**
   * Converts a JSON array to lines and returns them. If the conversion fails, the HTTP status of
   * the error is appended. Also checks that the result does not depend on the size of the read
   * buffer.
   */
  private static String lines(String json) throws IOException {
    String whole = lines(json, 1_000);
    assertThat(lines(json, 1)).isEqualTo(whole);
    return whole;
  }

  private static String lines(String json, int bufferSize) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    byte[] buffer = new byte[bufferSize];
    try (InputStream in = JsonArrayLines.open(new ByteArrayInputStream(json.getBytes(UTF_8)))) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        out.write(buffer, 0, count);
      }
    } catch (CallAbortedException cut) {
      return out.toString(UTF_8) + cut.status();
    }
    return out.toString(UTF_8);
  }

  @Test
  void putsEachElementOnItsOwnLine() throws IOException {
    assertThat(lines(" [ ]\n")).isEmpty();
    assertThat(lines("[\n {\"a\":\n[1,2.50]},\n {}]\n")).isEqualTo("{\"a\":[1,2.50]}\n{}\n");
  }

  @Test
  void anElementKeepsTheFaultsThatFailItsRow() throws IOException {
    assertThat(lines("[{\"a\":1,\"a\":2},7]")).isEqualTo("{\"a\":1,\"a\":2}\n7\n");
    assertThat(JsonReader.read(lines("[\"\\ud800x\"]"))).isEqualTo("\ud800x");
    assertThat(lines("[\"" + "x".repeat(500_000) + "\",{}]").lines().map(String::length))
        .satisfiesExactly(
            length -> assertThat(length).isBetween(NdjsonReader.MAX_ROW_BYTES + 1, 100_000),
            length -> assertThat(length).isEqualTo(2));
  }

  @Test
  void failsAfterTheLinesThatPrecedeASyntaxError() throws IOException {
    assertThat(lines("")).isEqualTo("400");
    assertThat(lines("{}")).isEqualTo("400");
    assertThat(lines("[,{}]")).isEqualTo("400");
    assertThat(lines("[{},]")).isEqualTo("{}\n400");
    assertThat(lines("[{}] x")).isEqualTo("{}\n400");
    assertThat(lines("[{},{}")).isEqualTo("{}\n{}\n400");
    assertThat(lines("[{}}")).isEqualTo("{}\n400");
  }

  @ParameterizedTest
  @CsvSource({"',', is not valid JSON", "LONG, is too large"})
  void anErrorNamesItsRow(String value, String reason) {
    String json = "[{}," + value.replace("LONG", '"' + "x".repeat(3 << 20) + '"') + ",{}]";

    assertThatThrownBy(() ->
            JsonArrayLines.open(new ByteArrayInputStream(json.getBytes(UTF_8))).readAllBytes())
        .hasMessageStartingWith("Row 2 of the array " + reason);
  }
}

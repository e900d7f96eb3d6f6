package gotourl.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImportCharsetTest {

  private static final Charset WINDOWS = Charset.forName("windows-1252");

  private static final String DUMP =
      """
      INSERT INTO `yourls_url` VALUES ('a','http://t/a','Größe','2024-02-01 12:00:00','',1);
      INSERT INTO `blobs` VALUES (1,'\u00FF\u00D8');
      INSERT INTO `yourls_url` VALUES ('b','http://t/b','Plain','2024-02-01 12:00:00','\u00FF',1);
      """;

  private final ImportServer server = new ImportServer();

  /** Each file has its first accent in the given line, after the links with the given codes. */
  static Stream<Arguments> files() {
    return Stream.of(
        arguments("code,url,title\na,http://t/,A\nb,http://t/,é\nc,http://t/,C\n", 3, "a"),
        arguments("code;url;title\ra;http://t/;A\rb;http://t/;é", 3, "a"),
        arguments("code\turl\ttitle\r\na\thttp://t/\tA\r\nb\thttp://t/\té\r\n", 3, "a"),
        arguments("code,url,note\na,http://t/,A\nb,http://t/,\"B\né\"\nc,http://t/,C\n", 4, "a"),
        arguments("code,url,Größe\na,http://t/,A\n", 1, ""),
        arguments("Kürzel;Ziel-URL\na;http://t/" + "a".repeat(100), 1, ""),
        arguments("[{\"slug\":\"a\",\"url\":\"http://t/é\"}]", 1, ""),
        arguments(
            "[{\"slug\":\"a\",\"url\":\"http://t/\"},\n{\"slug\":\"b\",\n\"url\":\"http://t/é\"}]",
            3,
            "a"),
        arguments("- slug: a\n  url: http://t/\n- slug: b\n  url: http://t/é\n", 4, "a"),
        arguments(
            "[[links]]\nslug='a'\nurl='http://t/'\n[[links]]\nslug='b'\nurl='http://t/é'\n",
            6,
            "a"),
        arguments(
            "[[redirects]]\nfrom='/a'\nto='http://t/'\n[[redirects]]\nfrom='/b'\nto='http://t/é'\n",
            6,
            "a"),
        arguments("/a http://t/ 301\n/b http://t/é 301\n/c http://t/ 301\n", 2, "a"),
        arguments("/a http://t/ 301\n/b http://t/b 301\n/a/* http://t/é/:splat 301\n", 3, ""),
        arguments("Redirect 301 /a http://t/\nRedirect 301 /b http://t/é\n", 2, "a"),
        arguments("map $uri $new {\n/a http://t/;\n/b http://t/é;\n}\n", 3, "a"),
        arguments(":80 {\nredir /a http://t/\nredir /b http://t/é\n}\n", 3, "a"));
  }

  @ParameterizedTest
  @MethodSource("files")
  void anImportStopsAtTheFirstInvalidByteAndTheCharsetCompletesIt(
      String text, int line, String saved) throws IOException {
    byte[] file = text.getBytes(WINDOWS);

    assertThatExceptionOfType(TransferException.class)
        .isThrownBy(() -> load(file, Map.of()))
        .withMessageContainingAll(
            "line " + line + " is not valid UTF-8", "\"CSV UTF-8\"", " -charset windows-1252 ")
        .satisfies(stop -> assertThat(stop.code()).isEqualTo(Code.UNKNOWN_CHARSET));
    assertThat(String.join("", server.contents().keySet())).isEqualTo(saved);

    load(file, Map.of("charset", "windows-1252"));
    ImportServer expected = new ImportServer().load(text.getBytes(UTF_8), ImportOptions.DEFAULT);
    assertThat(server.redirects()).isNotEmpty().isEqualTo(expected.redirects());
    assertThat(titles(server)).isEqualTo(titles(expected));
  }

  @Test
  void everyRowBeforeALateInvalidByteIsSavedAndCounted() throws IOException {
    StringBuilder csv = new StringBuilder("code,url,title\n");
    for (int i = 0; i < 3_000; i++) {
      csv.append("c").append(i).append(",http://t/,").append("plain ".repeat(9)).append('\n');
    }
    byte[] file = (csv + "x,http://t/,é\ny,http://t/,y\n").getBytes(WINDOWS);

    assertThatExceptionOfType(TransferException.class)
        .isThrownBy(() -> load(file, Map.of()))
        .withMessageContainingAll("line 3002 ", "3000 links added");
    assertThat(server.contents()).containsKey("c2999").doesNotContainKeys("x", "y");
  }

  @Test
  void theRowsAfterAnInvalidByteStillDecideHowTheEarlierOnesAreRead() throws IOException {
    String csv = "code,url,created\na,http://t/,1/2/2024\né,http://t/,\nc,http://t/,30/1/2024\n";

    assertThatExceptionOfType(TransferException.class)
        .isThrownBy(() -> load(csv.getBytes(WINDOWS), Map.of()))
        .withMessageContaining("line 3 is not valid UTF-8");
    assertThat(server.links().getFirst().created()).isEqualTo("2024-02-01T00:00:00Z");
  }

  @Test
  void aFileOfClicksStopsToo() {
    String csv = "time,shortCode,city\n2024-02-01T12:00:00Z,a,Köln\n";

    assertThatExceptionOfType(TransferException.class)
        .isThrownBy(() -> load(csv.getBytes(WINDOWS), Map.of()))
        .withMessageContaining("line 2 is not valid UTF-8");
  }

  @Test
  void aCharsetThatDoesNotFitStopsTheImportToo() {
    byte[] file = "code,url,title\na,http://t/,Ź\n".getBytes(Charset.forName("windows-1250"));

    assertThatExceptionOfType(TransferException.class)
        .isThrownBy(() -> load(file, Map.of("charset", "windows-1252")))
        .withMessageContaining("line 2 is not valid windows-1252")
        .withMessageNotContaining("-charset windows-1252");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code;url;title\na;http://t/;ö\uFFFD👍🏿\n",
        "[{\"slug\":\"a\",\"url\":\"http://t/\",\"title\":\"ö\uFFFD👍🏿\"}]",
        "{\"shortCode\":\"a\",\"longUrl\":\"http://t/\",\"title\":\"ö\uFFFD👍🏿\"}\r\n",
        "INSERT INTO links (code,url,title) VALUES ('a','http://t/','ö\uFFFD👍🏿');"
      })
  void aByteOrderMarkWinsOverTheCharset(String text) throws IOException {
    for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
      ImportServer marked =
          new ImportServer()
              .load(
                  ("\uFEFF" + text).getBytes(charset),
                  ImportServer.options(Map.of("charset", "windows-1252")));
      assertThat(titles(marked)).containsExactly("ö\uFFFD👍🏿");
    }
  }

  @Test
  void aDamagedFileWithAByteOrderMarkGetsNoAdviceAboutCharsets() {
    byte[] file = "\u00EF\u00BB\u00BFcode,url\né,http://t/\n".getBytes(ISO_8859_1);

    assertThatExceptionOfType(TransferException.class)
        .isThrownBy(() -> load(file, Map.of()))
        .withMessageContaining("line 2 is not valid UTF-8")
        .withMessageNotContaining("-charset");
  }

  @Test
  void aBinaryFileIsNotMistakenForTextInAnotherCharset() {
    assertThatExceptionOfType(TransferException.class)
        .isThrownBy(() -> load("\u0089PNG\r\n\u001A\n\0\0\0\rIHDR".getBytes(ISO_8859_1), Map.of()))
        .withMessageContaining("not in a supported import format");
  }

  @Test
  void invalidBytesInADumpAffectOnlyTheirRowAndTheCharsetCompletesIt() throws IOException {
    load(DUMP.getBytes(WINDOWS), Map.of());
    assertThat(titles(server)).containsExactly("Plain");
    assertThat(server.messages()).anyMatch(line -> line.contains(" -charset windows-1252 "));

    load(DUMP.getBytes(WINDOWS), Map.of("charset", "windows-1252"));
    assertThat(titles(server)).containsExactlyInAnyOrder("Plain", "Größe");
  }

  @Test
  void aDumpThatDeclaresUtf8LosesOnlyADamagedTitle() throws IOException {
    load(("/*!40101 SET NAMES utf8mb4 */;\n" + DUMP).getBytes(WINDOWS), Map.of());

    assertThat(titles(server)).containsExactlyInAnyOrder("", "Plain");
  }

  @Test
  void aTinyFileWithAnAccentAsItsSecondByteAsksForItsCharset() {
    assertThatThrownBy(() -> load("Kürzel;url\na;http://t/\n".getBytes(WINDOWS), Map.of()))
        .hasMessageContaining("-charset windows-1252");
  }

  @Test
  void aDumpWithAStatedCharsetLosesOnlyADamagedTitle() throws IOException {
    load(DUMP.getBytes(WINDOWS), Map.of("charset", "UTF-8"));

    assertThat(titles(server)).containsExactlyInAnyOrder("", "Plain");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"Key\":\"%s\",\"URL\":\"http://t/%s\"}\n",
        "{\"shortCode\":\"%s\",\"longUrl\":\"http://t/%s\"}\n"
      })
  void invalidBytesInGotosOwnFormatsAffectOnlyTheirLine(String line) throws IOException {
    String text = line.formatted("a", "") + line.formatted("b", "é") + line.formatted("c", "");

    load(text.getBytes(WINDOWS), Map.of());

    assertThat(server.contents()).containsOnlyKeys("a", "c");
  }

  @Test
  void aDryRunWithACharsetShowsEachAffectedLetter() {
    String csv = "code,url,title\na,http://t/,Kraków\nb,http://t/,Tarnów\nc,http://t/,Łódź\n";

    server.load(
        csv.getBytes(Charset.forName("windows-1250")),
        ImportServer.options(Map.of("charset", "windows-1254")).dry());

    assertThat(server.reported("charset-sample"))
        .containsExactly(List.of("Kraków"), List.of("£ódŸ"));
  }

  private void load(byte[] file, Map<String, String> options) {
    server.load(file, ImportServer.options(options));
  }

  private static List<String> titles(ImportServer of) throws IOException {
    return of.links().stream().map(link -> link.metadata().title()).toList();
  }
}

package gotourl.outbound.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.url.RequestUrl;
import gotourl.support.CpuTime;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PageHeadTest {

  private static final RequestUrl URL =
      RequestUrl.parse("https://a.example/docs/page").orElseThrow();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <title>Fish &amp; <b>chips</title>                                 | Fish & <b>chips
          <title>Plain</title><meta property=og:title content=Open>          | Open
          <title>Plain</title><meta property=og:title content="&nbsp;">      | Plain
          <title> a&#10;&#9;b&#1;c&#x2028;d&#x202e;e&#x200b; </title>        | a b c de
          <svg><title>Logo</title></svg><p><title>Late</title>               | Late
          <svg><title>Logo</title></svg>                                     | ''
          ''                                                                 | ''
          """)
  void findsAndCleansTheTitle(String html, String title) throws IOException {
    assertThat(parse(html).title()).isEqualTo(title);
  }

  @Test
  void shortensALongTitleBetweenCodePoints() throws IOException {
    assertThat(parse("<title>" + "😀".repeat(600)).title())
        .isEqualTo("😀".repeat(TitleText.MAX_LENGTH - 1) + "…");
  }

  @Test
  void stopsParsingAPageWithTooManyElements() throws IOException {
    assertThat(parse("<br>".repeat(5_000) + "<title>Late</title>").title()).isEmpty();
  }

  @Test
  void limitsTheCommentsAndIconsOfAPage() throws IOException {
    assertThat(parse("<?>x".repeat(30_000) + "<title>Late</title>").title()).isEmpty();
    assertThat(parse("<link rel=icon href=?>".repeat(1_000)).icons()).hasSize(8);
  }

  @Test
  void detectsTheCharacterSet() throws IOException {
    String page = "<title>Café €5</title>";
    assertThat(title(page, "windows-1252", "text/html; charset=\"ISO-8859-1\""))
        .isEqualTo("Café €5");
    assertThat(title("<meta charset=latin1>" + page, "windows-1252", "text/html"))
        .isEqualTo("Café €5");
    assertThat(title(page, "UTF-16", "text/html; charset=utf-8")).isEqualTo("Café €5");
    assertThat(title(page, "UTF-8", "text/html; charset=unknown")).isEqualTo("Café €5");
    assertThat(
            title(
                "\uFEFF<title>x</title><meta property=og:title content=é>",
                "UTF-8",
                "text/html;charset=latin1"))
        .isEqualTo("é");
    assertThat(title("<meta charset=shift_jis><title>日本語</title>", "Shift_JIS", "text/html"))
        .isEqualTo("日本語");
    assertThat(title(page, "windows-1252", "text/html")).as("undecodable").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Shift_JIS, Shift_JIS, 手順",
    "euc-jp, EUC-JP, 手順",
    "iso-2022-jp, ISO-2022-JP, 手順",
    "gb2312, GB2312, 模式",
    "euc-kr, EUC-KR, 한국어",
    "big5, Big5, 台灣",
    "iso-8859-9, windows-1254, İzmir’de ş",
    "windows-1251, windows-1251, Привет",
  })
  void readsTheDeclaredCharacterSet(String label, String charset, String title) throws IOException {
    String page = "<title>" + title + "</title>";
    assertThat(title(page, charset, "text/html; charset=" + label)).isEqualTo(title);
    String meta = "<meta http-equiv=content-type content='text/html; charset=" + label + "'>";
    assertThat(title(meta + page, charset, "text/html")).isEqualTo(title);
    assertThat(title(meta + page, charset, "text/html; charset=iso-8859-1")).isEqualTo(title);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", ";charset=utf-8", ";charset=iso-8859-1", ";charset=us-ascii", ";charset=-"})
  void readsAUtf8PageThatEndsInsideACharacter(String parameter) throws IOException {
    for (String start :
        List.of(
            "",
            "<meta charset=utf-8>",
            "<meta charset=latin1>",
            "<meta charset='?'>",
            "<!--" + "€".repeat(3_000) + "-->")) {
      byte[] page = (start + "<title>Café</title><p>€").getBytes(UTF_8);
      var body = new ByteArrayInputStream(page, 0, page.length - 1);
      assertThat(PageHead.parse(body, "text/html" + parameter, URL).title()).isEqualTo("Café");
    }
  }

  @Test
  void doesNotReadAPageAsLatin1ThatDeclaresSomethingElse() throws IOException {
    String type = "text/html;charset=iso-8859-1";
    String late =
        "<!--" + "x".repeat(6_000) + "--><meta charset=windows-1251><title>Привет</title>";
    assertThat(title(late, "windows-1251", type)).isEmpty();
    assertThat(title("<meta charset=iso-8859-8-i><title>שלום</title>", "ISO-8859-8", type))
        .isEmpty();
    assertThat(title("<meta charset=utf-8><title>Café</title>", "ISO-8859-1", type))
        .isEqualTo("Café");
  }

  @Test
  void leavesATitleEmptyThatCannotBeDecoded() throws IOException {
    assertThat(title("<title>手順②</title>", "windows-31j", "text/html;charset=shift_jis")).isEmpty();
    assertThat(title("<title>Привет</title>", "windows-1251", "text/html;charset=x-cp1251"))
        .isEmpty();
    assertThat(
            title(
                "<meta charset=latin1><title>Café</title>",
                "ISO-8859-1",
                "text/html;charset=utf-8"))
        .isEmpty();
  }

  @Test
  void ranksRasterIconsBySize() throws IOException {
    String html =
        """
        <title>x</title><base href=/static/>
        <link rel=icon sizes=16x16 href=16.png><link rel=apple-touch-icon href=//b.example/t.png>
        <link rel=icon type=image/svg+xml href=logo><link rel=mask-icon href=mask.png>
        <link rel="Shortcut Icon" href=f.ico><link rel=icon sizes=64x64 href=64.png>
        <link rel=icon href="data:,"><link rel=icon>
        """;
    assertThat(parse(html).icons())
        .map(RequestUrl::text)
        .containsExactly(
            "https://a.example/static/64.png",
            "https://a.example/static/f.ico",
            "https://b.example/t.png",
            "https://a.example/static/16.png");
  }

  @Test
  void readsTheSizesOfAnIconOnlyOnce() throws IOException {
    String page =
        "<link rel=icon href=a sizes="
            + "1".repeat(300_000)
            + ">"
            + new Random(1)
                .ints(1_900, 0, 128)
                .mapToObj("<link rel=icon href=a sizes=%sx>"::formatted)
                .collect(joining());
    CpuTime time = CpuTime.start();
    assertThat(parse(page).icons()).hasSize(8);
    assertThat(time.elapsed()).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  @Tag("slow")
  void stopsParsingAPageThatTakesTooLong() throws IOException {
    // The parser compares the attributes of each formatting element with those of all open ones.
    String attributes = IntStream.range(0, 500).mapToObj(i -> " a" + i).collect(joining());
    String tags =
        IntStream.range(0, 380)
            .mapToObj(i -> "<b" + attributes + " z=" + i + ">")
            .collect(joining());
    CpuTime time = CpuTime.start();
    assertThat(parse("<title>Early</title>" + tags).title()).isEqualTo("Early");
    assertThat(time.elapsed()).isLessThan(Duration.ofSeconds(10));
  }

  private static PageHead parse(String html) throws IOException {
    return PageHead.parse(new ByteArrayInputStream(html.getBytes(UTF_8)), "text/html", URL);
  }

  private static String title(String html, String charset, String type) throws IOException {
    return PageHead.parse(
            new ByteArrayInputStream(html.getBytes(Charset.forName(charset))), type, URL)
        .title();
  }
}

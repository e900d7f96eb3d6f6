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
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    "Shift_JIS, windows-31j, 手順②",
    "x-sjis, windows-31j, 髙橋",
    "euc-jp, x-eucJP-Open, 手順②",
    "iso-2022-jp, x-windows-iso2022jp, 手順②",
    "gb2312, GBK, 朱镕基",
    "gbk, GB18030, 模式𠀀",
    "euc-kr, x-windows-949, 똠방각하",
    "big5, x-MS950-HKSCS, 恒生嘅",
    "tis-620, x-windows-874, ไทย…",
    "iso-8859-9, windows-1254, “Türkçe ş”",
    "logical, ISO-8859-8, שלום",
    "x-cp1251, windows-1251, Привет",
    "x-mac-roman, x-MacRoman, Café",
  })
  void readsCharsetLabelsAsBrowsersDo(String label, String charset, String title)
      throws IOException {
    String page = "<title>" + title + "</title>";
    assertThat(title(page, charset, "text/html; charset=" + label)).isEqualTo(title);
    String meta = "<meta http-equiv=content-type content='text/html; charset=" + label + "'>";
    assertThat(title(meta + page, charset, "text/html")).isEqualTo(title);
  }

  @Test
  void knowsEveryLabelOfTheEncodingStandard() {
    assertThat(PageCharset.NAMES.values()).hasSize(228).allMatch(Charset::isSupported);
  }

  @Test
  void ignoresLabelsThatCannotBeRight() throws IOException {
    assertThat(title("<meta charset=utf-16><title>é</title>", "UTF-8", "text/html")).isEqualTo("é");
    assertThat(title("<title>é</title>", "UTF-8", "text/html;charset=cp037")).isEqualTo("é");
    assertThat(title("<title>x</title>", "UTF-8", "text/html;charset=hz-gb-2312")).isEmpty();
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

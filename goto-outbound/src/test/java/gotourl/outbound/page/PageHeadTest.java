package gotourl.outbound.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.url.RequestUrl;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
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

  private static PageHead parse(String html) throws IOException {
    return PageHead.parse(new ByteArrayInputStream(html.getBytes(UTF_8)), "text/html", URL);
  }

  private static String title(String html, String charset, String type) throws IOException {
    return PageHead.parse(
            new ByteArrayInputStream(html.getBytes(Charset.forName(charset))), type, URL)
        .title();
  }
}

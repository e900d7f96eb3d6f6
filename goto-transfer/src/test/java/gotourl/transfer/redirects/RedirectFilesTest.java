package gotourl.transfer.redirects;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.transfer.file.table.TextOptions;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RedirectFilesTest {

  @Test
  void readsARedirectsFile() throws IOException {
    assertThat(
            Imported.file(
                """
                /a\t  https://t/a#top  301! # a comment
                /b    https://t/b?x=1
                https://old.test/c/*  https://t/:splat  302
                /d    https://t/d  200
                /e    /gone.html  410
                /f    id=:id  https://t/:id  301
                /g    https://t/de  302  Language=de
                /h    https://t/my file.pdf
                /i
                """))
        .containsExactly(
            "a https://t/a#top 301 query",
            "warning default-status",
            "b https://t/b?x=1",
            "old.test c https://t/ 302 query append",
            "refused not-a-redirect",
            "refused not-a-redirect",
            "refused source-query",
            "refused conditional-rule",
            "refused invalid-value",
            "refused missing-url");
  }

  @Test
  void readsApacheRedirects() throws IOException {
    assertThat(
            Imported.file(
                """
                Options -Indexes
                redirect seeother '/a' "https://t/a b"
                RedirectPermanent /b \\
                  https://t/b?x=1
                RedirectMatch ^/c/?$ https://t/c
                Redirect gone /d
                ErrorDocument 404 https://t/missing
                <VirtualHost *:80>
                  ServerName old.test
                  <If "%{HTTP_HOST} == 'x'">
                    Redirect /e https://t/e
                  </If>
                  Redirect /f https://t/f
                </VirtualHost>
                """))
        .containsExactly(
            "a https://t/a b 303 query append",
            "b https://t/b?x=1 301 append",
            "c https://t/c 302 query",
            "refused not-a-redirect",
            "refused unsupported-rule",
            "refused conditional-rule",
            "old.test f https://t/f 302 query append",
            "warning ignored-directives");
  }

  @Test
  void importsTheRulesOfAVirtualHostForEachAlias() throws IOException {
    assertThat(
            Imported.file(
                """
                <VirtualHost *:80>
                  ServerAlias www.one.test two.test
                  RedirectMatch ^/a$ https://t/a
                  ServerName one.test
                  ServerAlias *.three.test TWO.test four.test
                </VirtualHost>
                <VirtualHost *:80>
                  ServerName five.test
                  RedirectMatch ^/b$ https://t/b
                </VirtualHost>
                """))
        .containsExactly(
            "one.test a https://t/a 302 query",
            "two.test a https://t/a 302 query",
            "four.test a https://t/a 302 query",
            "five.test b https://t/b 302 query",
            "warning ignored-hosts");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RewriteRule ^/(.*)$ https://n/$1 [R=301,L] | true
          RewriteRule .* https://n%{REQUEST_URI} | true
          RewriteRule ^/docs/ - [G] | true
          RewriteRule ^/docs/beta/?$ /new [L,R] | true
          RewriteRule ^/docs/beta/(.*)$ https://n/$1 | false
          RewriteRule ^/docs$ https://n/ | false
          RewriteRule ^/$ https://n/ | false
          RewriteRule . /index.php [L] | false
          RewriteCond %{HTTPS} off~RewriteRule ^ https://n/ | false
          RewriteRule ^/docs/ - [L]~RewriteRule ^ https://n/ | false
          </VirtualHost>~<VirtualHost *:443>~RewriteRule ^ https://n/ | false
          """)
  void warnsIfARewriteRuleOverrodeARedirect(String later, boolean overrides) throws IOException {
    String start = "<VirtualHost *:80>\nRedirect /docs/beta https://t/\n";
    List<String> rows = Imported.file(start + later.replace('~', '\n') + "\n</VirtualHost>\n");

    assertThat(rows).contains("docs/beta https://t/ 302 query append");
    assertThat(rows.contains("warning overridden-rule")).isEqualTo(overrides);
  }

  @Test
  void aRewriteRuleGetsTheCodeOfTheRedirectThatItOverrode() throws IOException {
    assertThat(Imported.file("Redirect /a https://t/dead\nRewriteRule ^/a$ https://t/live [R]\n"))
        .startsWith("a https://t/live 302 query");
  }

  @ParameterizedTest
  @ValueSource(strings = {":rest(.*)", ":rest(.+)", ":rest([^/]+(?:/.*)?)*"})
  void dropsThePatternOfAReferenceInTheTarget(String reference) throws IOException {
    assertThat(Imported.file("source,destination\n/a/:rest(.*),https://t/b/" + reference + "\n"))
        .containsExactly("a https://t/b append");
  }

  @ParameterizedTest
  @ValueSource(strings = {"(.*)", ":other", "*"})
  void warnsOfAPatternThatStaysInTheTarget(String text) throws IOException {
    assertThat(Imported.file("source,destination\n/a/:rest*,https://t/b/" + text + "\n"))
        .contains("warning literal-pattern");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redir /a https://t/a{http.request.uri.prefixed_query} 301",
        "redir /a https://t{http.request.orig_uri} 301",
        "redir /a https://t{orig_path}{orig_?query} 301",
        "location = /a { return 301 \"https://t/a${is_args}${args}\"; }"
      })
  void readsOtherSpellingsOfPlaceholders(String rule) throws IOException {
    assertThat(Imported.file(rule + "\n")).containsExactly("a https://t/a 301 query");
  }

  @Test
  void readsApacheRewriteRules() throws IOException {
    assertThat(
            Imported.file(
                """
                <IfModule mod_rewrite.c>
                RewriteEngine On
                RewriteCond %{QUERY_STRING} id=1
                RewriteRule ^a$ https://t/a [R=301,L]
                RewriteRule ^b/(.*)$ https://t/$1?x=1 [R=permanent,QSA,NC]
                RewriteRule ^c$ https://t/c?
                RewriteRule . /index.php [L]
                RewriteRule ^d$ https://t/d [P]
                RewriteRule ^e$ https://%{HTTP_HOST}/e [R]
                RewriteRule ^f$ https://t/f [R,CO=a:b:c]
                RewriteBase /dir
                RewriteRule ^g$ h.html [R]
                RewriteEngine Off
                RewriteRule ^i$ https://t/i [R]
                </IfModule>
                """))
        .containsExactly(
            "refused conditional-rule",
            "b https://t/?x=1 301 query append",
            "c https://t/c 302",
            "refused not-a-redirect",
            "refused not-a-redirect",
            "refused unsupported-rule",
            "refused unsupported-rule",
            "dir/g /dir/h.html 302 query",
            "refused conditional-rule");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      textBlock =
          """
          ^news https://t/n 'news https://t/n 302 query ignore'
          ^/news.* https://t/n 'news https://t/n 302 query ignore'
          ^news/? https://t/n 'news https://t/n 302 query ignore'
          ^/news(.*)$ https://t/n$1 'news https://t/n 302 query append'
          ^news/?(.*) https://t/n/$1 'news https://t/n/ 302 query append'
          ^news(/.*)? https://t/n$1 'news https://t/n 302 query append'
          news/(.*?)/?$ https://t/n/$1 'news https://t/n/ 302 query append'
          news\\.html$ https://t/n 'news.html https://t/n 302 query'
          ^a/b/c/d/e/f https://t/n 'a/b/c/d/e/f https://t/n 302 query'
          """)
  void importsTheFixedPathOfAnOpenExpressionWithAWarning(String source, String target, String link)
      throws IOException {
    assertThat(Imported.file("RewriteRule " + source + " " + target + " [R]\n"))
        .containsExactly("warning narrowed-rule", link);
  }

  @ParameterizedTest
  @ValueSource(strings = {"^post-(.*)$", "\\.php$", "^news(.*)\\.html$", "^news(.*?)"})
  void refusesAnExpressionThatIsMeantForOtherNames(String source) throws IOException {
    assertThat(Imported.file("RewriteRule " + source + " https://t/n [R]\n"))
        .containsExactly("refused unsupported-pattern");
  }

  @Test
  void takesTheStatusOfAnNginxMapFromItsUse() throws IOException {
    assertThat(
            Imported.file(
                """
                map $uri $new {
                  default "";
                  /a https://t/a#top; "/b" 'https://t/b;c';
                  ~*^/c/(?<rest>.*)$
                      https://t/${rest};
                  /d https://$host/d;
                  include more.map;
                }
                map $uri $backend { /e https://t/e; }
                map $http_upgrade $connection { default upgrade; }
                server {
                  if ($new) { return 308 $new$is_args$args; }
                }
                """))
        .containsExactly(
            "a https://t/a#top 308 query",
            "b https://t/b;c 308 query",
            "c https://t/ 308 query append",
            "refused unsupported-rule",
            "refused unsupported-rule",
            "refused not-a-redirect",
            "warning ignored-directives");
  }

  @Test
  void readsNginxLocationsAndRewrites() throws IOException {
    assertThat(
            Imported.file(
                """
                server {
                  location = /a { return 301 https://t/a; }
                  location /b/ { return https://t/b; }
                  location ~ ^/c/(.*)$ { return 307 https://t/$1; }
                  location = /d { return 410; }
                  rewrite ^/e$ https://t/e permanent;
                  rewrite ^/f$ /index.php last;
                  if ($arg_id) { rewrite ^/g$ https://t/g; }
                  return 301 https://t/;
                }
                """))
        .containsExactly(
            "a https://t/a 301",
            "b https://t/b 302 ignore",
            "c https://t/ 307 append",
            "refused not-a-redirect",
            "e https://t/e 301 query",
            "refused not-a-redirect",
            "refused conditional-rule",
            "refused root-rule");
  }

  @Test
  void combinesThePathRulesOfALargeNginxExportWithTheirLinks() throws IOException {
    String filler =
        IntStream.range(0, 8_000)
            .mapToObj(i -> "\"/%d\" \"/%d 302https://t/\";".formatted(i, i))
            .collect(joining("\n"));
    String file =
        """
        geo $goto_dollar { default "$"; }
        map $goto_key $goto_0 {
          "3/v1.0/ä" "* 301+https://t/v1";
          "/s" "/s 302https://t/";
          %s
        }
        map "@$host" $goto_domain { default ""; "@go.test" "3"; }
        map $goto_path $goto_forward {
          default "";
          "~^/s/secret$" "";
          "~*^3/v1\\\\.0/%%C3%%A4/(.+)$" "301+https://t/v1/$1";
          "~^/s/([^/&=+]+)/?$" "302https://t/?id=$1";
        }
        """
            .formatted(filler);

    assertThat(Imported.file(file))
        .filteredOn(row -> !row.matches("\\d+ .*|warning combined-rules"))
        .hasSize(4)
        .containsOnly(
            "go.test v1.0/ä https://t/v1 301 query append", "s https://t/ 302 https://t/?id={1}");
  }

  @Test
  void refusesAMapEntryThatNeverMatched() throws IOException {
    assertThat(Imported.file("/a https://t/a;\nb/c https://t/c;\nold.test/d https://t/d;\n"))
        .endsWith(
            "refused source \"b/c\": the source does not start with a slash, so it never matched",
            "old.test d https://t/d");
  }

  @Test
  void doesNotDoubleTheSlashOfACapture() throws IOException {
    assertThat(Imported.file("RedirectMatch 301 ^/blog(/.*)?$ https://t/$1\n"))
        .containsExactly("blog https://t/ 301 query append");
  }

  @Test
  void putsAFixedHostBeforeTheValuesOfAnNginxMap() throws IOException {
    assertThat(
            Imported.file(
                """
                map $uri $new { /a /b; }
                server {
                  if ($new) { return 301 https://www.example.org$new; }
                }
                """))
        .containsExactly("a https://www.example.org/b 301");
  }

  @Test
  void forwardsTheQueryThatAnNginxMapCaptures() throws IOException {
    String file =
        """
        map %s $new {
          ~^/blog/(.*)$ https://t/posts/$1;
          ~^/old/.*$ https://t/new;
        }
        server {
          if ($new) { return 301 $new; }
        }
        """;
    assertThat(Imported.file(file.formatted("$request_uri")))
        .containsExactly("blog https://t/posts/ 301 query append", "old https://t/new 301 ignore");
    assertThat(Imported.file(file.formatted("$uri"))).contains("blog https://t/posts/ 301 append");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Redirect\t301\t/code\thttps://t/a\n",
        "# From\tTo\nRedirect 301 /code https://t/a\n",
        "# From\tTo\tStatus\n/code  https://t/a  301\n",
        "# From\tTo\tStatus\n/code\thttps://t/a\t301\n"
      })
  void doesNotMistakeARuleOrCommentForAHeader(String file) throws IOException {
    assertThat(Imported.file(file))
        .singleElement()
        .asString()
        .startsWith("code https://t/a 301 query");
  }

  @Test
  void reportsMissingSemicolons() throws IOException {
    assertThat(Imported.file("/a https://t/a\n/b https://t/b;\n/c https://t/c;\n/d https://t/d"))
        .containsExactly(
            "refused source \"/a\": expected a source, a destination and a semicolon",
            "warning default-status",
            "c https://t/c",
            "refused source \"/d\": the semicolon at the end is missing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s %s 301", "Redirect %s %s", "%s %s;", "old.test%s,%s,301"})
  void acceptsOtherEncodingsLineEndingsAndComments(String rule) throws IOException {
    String first = rule.formatted("/grüße", "https://t/a");
    String second = rule.formatted("/b", "https://t/b");
    List<String> expected = Imported.file(first + "\n" + second + "\n");
    assertThat(expected).anyMatch(row -> row.contains("grüße https://t/a"));

    for (Charset charset : List.of(UTF_8, UTF_16)) {
      for (String end : List.of("\n", "\r\n", "\r")) {
        String text = String.join(end, "# Don't edit", "", "  " + first, " ", "  # old", second);
        String bom = charset.equals(UTF_8) ? "\uFEFF" : "";

        assertThat(Imported.file((bom + text).getBytes(charset), TextOptions.DEFAULT))
            .as("%s", charset)
            .isEqualTo(expected);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s %s 301\n", "Redirect %s %s\n", "%s %s;\n"})
  void refusesOnlyTheLineThatIsTooLong(String rule) throws IOException {
    String text =
        rule.formatted("/a", "https://t/a")
            + rule.formatted("/b", "https://t/" + "b".repeat(200_000))
            + rule.formatted("/c", "https://t/c");

    assertThat(Imported.file(text))
        .filteredOn(row -> !row.startsWith("warning"))
        .satisfiesExactly(
            row -> assertThat(row).startsWith("a https://t/a"),
            row -> assertThat(row).endsWith("the line is longer than 65536 characters"),
            row -> assertThat(row).startsWith("c https://t/c"));
  }
}

package gotourl.transfer.redirects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CaddyfileTest {

  @Test
  void readsRedirectsWithTheirStatusForEachHost() throws IOException {
    assertThat(
            Imported.file(
                """
                {
                  email ops@a.test
                }
                https://a.test:8443,
                b.test {
                  redir /a https://t/a#top permanent # a comment
                }
                :8080 {
                  respond /page <<HTML
                    }
                    HTML
                  respond /other "two
                    lines {
                    "
                  redir /b "https://t/b" temporary
                  redir /c https://t/c 308
                  redir /d https://t/d html
                  redir /e https://t/e soon
                  redir https://t{uri}
                }
                """))
        .containsExactly(
            "a.test a https://t/a#top 301",
            "b.test a https://t/a#top 301",
            "b https://t/b 302",
            "c https://t/c 308",
            "refused not-a-redirect",
            "refused invalid-value",
            "refused root-rule",
            "warning ignored-directives");
  }

  @Test
  void convertsWildcardsAndPlaceholdersInASiteWithoutBraces() throws IOException {
    assertThat(
            Imported.file(
                """
                a.test
                redir /a/* https://t{uri}
                redir /b* https://t/x{path}
                redir /c https://t/c?{query}
                redir @d https://t/{re.d.1}
                @d path_regexp d ^/d/(.*)$
                @e {
                  path /e
                  path /f/*
                }
                redir @e https://t/e
                redir /g https://{host}/g
                redir /*/h https://t/h
                """))
        .containsExactly(
            "a.test a https://t/a/ 302 query append",
            "warning narrowed-rule",
            "a.test b https://t/x/b 302 append",
            "a.test c https://t/c 302 query",
            "a.test d https://t/ 302 append",
            "a.test e https://t/e 302",
            "a.test f https://t/e 302 ignore",
            "refused unsupported-rule",
            "refused unsupported-pattern");
  }

  @Test
  void readsNestedBlocksAndSnippets() throws IOException {
    assertThat(
            Imported.file(
                """
                (short) {
                  redir /{args[0]} https://t/{args.1}
                }
                *.a.test {
                  @go host go.a.test
                  handle @go {
                    import short a one
                    import more/*.caddy
                  }
                  handle_path /b/* {
                    redir /c https://t/c
                    redir https://t/b{uri} 301
                  }
                  route /d/* {
                    redir /e https://t/e
                    redir https://t/d
                    redir /d/late https://t/late
                  }
                }
                """))
        .containsExactly(
            "go.a.test a https://t/one 302",
            "refused unsupported-rule",
            "b/c https://t/c 302",
            "b https://t/b/ 301 query append",
            "refused not-a-redirect",
            "d https://t/d 302 ignore",
            "warning hidden-rule",
            "d/late https://t/late 302");
  }

  @ParameterizedTest
  @ValueSource(strings = {"expression `{to} != \"\"`", "`{to} != ''`", "not vars {to} \"\""})
  void readsTheMapThatARedirectUses(String test) throws IOException {
    assertThat(
            Imported.file(
                """
                :80 {
                  map {path} {to} {status} {
                    /a https://t/a 301
                    ~^/b/(.*)$ https://t/${1}
                    /c ""
                    default "" 307
                  }
                  @known %s
                  redir @known {to} {status}
                }
                """
                    .formatted(test)))
        .containsExactly("a https://t/a 301", "b https://t/ 307 append");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@m { ; path /a ; remote_ip 10.0.0.0/8 ; } ; redir @m https://t/",
        "@m not path /b ; handle @m { ; redir /a https://t/ ; }",
        "redir @undefined https://t/",
        "handle /a { ; redir https://t/ ; } ; basic_auth { ; kim hash ; }",
        "route { ; forward_auth /a* auth:9000 ; redir /a https://t/ ; }",
        "@m header X-Bot 1 ; handle @m { ; abort ; } ; handle { ; redir /a https://t/ ; }",
        "handle_errors { ; redir /a https://t/ ; }",
        "map {path} {to} { ; /a https://t/ ; } ; @m method POST ; redir @m {to}"
      })
  void refusesARedirectThatHasACondition(String lines) throws IOException {
    assertThat(Imported.file(":80 {\n" + lines.replace(" ; ", "\n") + "\n}\n"))
        .filteredOn(row -> !row.equals("warning ignored-directives"))
        .containsExactly("refused conditional-rule");
  }

  @Test
  void importsARedirectThatRunsBeforeAuthentication() throws IOException {
    assertThat(Imported.file(":80 {\nbasic_auth {\nkim hash\n}\nredir /a https://t/\n}\n"))
        .contains("a https://t/ 302");
  }

  @Test
  void stopsAtAnUnclosedBlockAndAtASnippetThatImportsItself() {
    assertThatIOException()
        .isThrownBy(() -> Imported.file(":80 {\nredir /a https://t/\n"))
        .withMessageContaining("\"}\" is missing");
    assertThatIOException()
        .isThrownBy(() -> Imported.file("(a) {\nredir /a https://t/\nimport a\n}\nimport a\n"))
        .withMessageContaining("imports itself");
  }
}

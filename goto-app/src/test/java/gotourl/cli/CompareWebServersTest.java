package gotourl.cli;

import static gotourl.cli.compare.CompareCommandTest.findings;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer.Output;
import gotourl.support.ProxyProcess;
import gotourl.support.ProxyProcess.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports the redirects of real web servers, and compares Goto with them. */
@Tag("proxies")
@Tag("long")
class CompareWebServersTest {
  @TempDir private Path directory;

  @Test
  void apache() throws Exception {
    check(
        Kind.APACHE,
        """
        LoadModule alias_module modules/mod_alias.so
        LoadModule rewrite_module modules/mod_rewrite.so
        <VirtualHost *:443>
        RULES
        </VirtualHost>
        """,
        """
        Redirect 301 /jobs https://careers.example/open
        Redirect permanent /manual/ https://docs.example/v2/
        RedirectMatch 301 ^/pricing$ https://example.org/plans#teams
        RedirectMatch 302 ^/blog/(.*)$ https://blog.example/$1
        RewriteEngine On
        RewriteRule ^/sale$ https://shop.example/?utm_source=poster [R=302,L]
        RewriteRule ^/press/?$ https://example.org/newsroom [R=301,L]
        RewriteRule ^/café$ https://example.org/menu [R=307,L]
        RewriteRule ^/(\\d+)-(\\w+)\\.html$ https://example.org/$2/$1 [R=301,L]
        """);
  }

  @Test
  void nginx() throws Exception {
    check(
        Kind.NGINX,
        "server {\nlisten 443;\nRULES\nlocation / { return 404; }\n}\n",
        """
        location = /jobs { return 301 https://careers.example/open; }
        location = /manual/ { return 301 https://docs.example/v2/; }
        location = /pricing { return 301 "https://example.org/plans#teams"; }
        location = /sale { return 302 https://shop.example/?utm_source=poster; }
        location = /café { return 307 https://example.org/menu; }
        rewrite ^/press/?$ https://example.org/newsroom permanent;
        rewrite ^/blog/(.*)$ https://blog.example/$1 redirect;
        rewrite ^/(\\d+)-(\\w+)\\.html$ https://example.org/$2/$1 permanent;
        """);
  }

  @Test
  void caddy() throws Exception {
    check(
        Kind.CADDYFILE,
        "http://old.example:OLD_PORT {\nRULES\nrespond 404\n}\n",
        """
        redir /jobs https://careers.example/open permanent
        redir /manual/ https://docs.example/v2/ 301
        redir /pricing "https://example.org/plans#teams" permanent
        redir /sale https://shop.example/?utm_source=poster
        redir /café https://example.org/menu 307
        redir /press https://example.org/newsroom 301
        handle_path /blog/* {
          redir https://blog.example{uri}
        }
        @article path_regexp article ^/(\\d+)-(\\w+)\\.html$
        redir @article https://example.org/{re.article.2}/{re.article.1} 301
        """);
  }

  private void check(Kind kind, String frame, String rules) throws Exception {
    Path home = Files.createDirectory(directory.resolve("old"));
    try (CliTestServer server = new CliTestServer(directory);
        ProxyProcess old =
            ProxyProcess.start(kind, frame.replace("RULES", rules), home, "127.0.0.1:1", home)) {
      String file = home.resolve("example").toString();
      String fixes = directory.resolve("fixes.ndjson").toString();
      String address = old.url().substring(old.url().indexOf("127."));
      String[] compare = {
        "compare",
        file,
        "-old",
        "http://old.example",
        "-connect-to",
        address,
        "-rate",
        "999",
        "-json",
        "-fixes",
        fixes
      };
      Output imported = server.run("import", file);
      List<String> refused =
          imported.err().stream()
              .filter(line ->
                  line.contains(": source ")
                      && line.matches(".*(cannot be imported|not a redirect).*"))
              .map(line ->
                  (line.contains("not a redirect") ? "skipped " : "unknown ")
                      + line.split(":", 2)[0])
              .toList();

      // One or two rules of the web server's configuration are not imported. Goto cannot express
      // the regular expression for article URLs. The import may also report the catch-all rule that
      // returns 404, because that rule is not a redirect.
      assertThat(refused).as("%s", imported).hasSizeBetween(1, 2);
      Output unchanged = server.run(compare);
      assertThat(findings(unchanged)).as("%s%n%s", imported, unchanged).isEqualTo(refused);

      for (String change :
          List.of(
              "edit pricing -url https://example.org/plans",
              "edit sale -redirect-status 301",
              "edit blog -extra-path none -template null",
              "rm press -purge",
              "rm manual -purge")) {
        assertThat(server.run(change.split(" ", -1)).code()).as(change).isZero();
      }
      List<String> lostPaths = List.of("missingHere blog/101", "missingHere blog/101/102");
      assertThat(findings(server.run(compare)))
          .contains(
              "otherTarget pricing", "otherStatus sale", "missingHere press", "missingHere manual/")
          .containsAll(lostPaths);

      assertThat(server.run("import", fixes, "-on-conflict", "replace").err()).isEmpty();
      assertThat(findings(server.run(compare)))
          .filteredOn(each -> !refused.contains(each))
          .isEqualTo(lostPaths);
    }
  }
}

package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissingCodesTest {
  private static final String SHEET = "code,url\na,http://t/a\n,http://t/b\n";

  private static ImportServer generate(ImportServer server, String file) {
    return server.load(file.getBytes(UTF_8), ImportServer.option("missing-codes", "generate"));
  }

  @Test
  void aRowWithoutACodeIsRejectedWithAdvice() throws IOException {
    ImportServer server = ImportServer.with(SHEET);

    assertThat(server.redirects()).containsExactly("a http://t/a");
    assertThat(server.reported("missing-code")).containsExactly(List.of("http://t/b"));
    assertThat(server.messages()).anyMatch(each -> each.contains("-missing-codes generate"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SHEET,
        "shortUrl,url\nhttps://brand.example/a,http://t/a\n,http://t/b\n",
        "customUrl,url\nhttps://brand.example/a,http://t/a\n,http://t/b\n",
        "shortCode,longUrl,movedTo\na,http://t/a,\n,http://t/b,\n",
        "[{\"code\": \"a\", \"url\": \"http://t/a\"}, {\"url\": \"http://t/b\"}]"
      })
  void onlyMissingCodesAreGeneratedAndOnlyOnce(String file) throws IOException {
    ImportServer server = generate(new ImportServer(), file);
    List<String> links = server.redirects();

    assertThat(links)
        .hasSize(2)
        .contains("a http://t/a")
        .anyMatch(each -> each.matches("\\w{9} http://t/b"));
    assertThat(generate(server, file).redirects()).isEqualTo(links);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code,url,title\n,http://t/,Flyer\n,http://t/,Poster\n,http://t/, Flyer\n",
        "code,url,Guest,maxVisits\n,http://t/,Ada,1\n,http://t/,Bo,1\n,http://t/,Ada,1\n",
        "http://t/,The flyer\nhttp://t/,The poster\nhttp://t/,The flyer\n"
      })
  void onlyIdenticalRowsShareAGeneratedCode(String file) throws IOException {
    ImportServer server = generate(new ImportServer(), file);

    assertThat(server.links()).hasSize(1);
    assertThat(server.reported("repeated-url")).containsExactly(List.of("http://t/"));
  }

  @Test
  void rowsShareAGeneratedCodeIfTheyDifferInADomainOrAnIgnoredColumn() throws IOException {
    String file = "url,domain,No\nhttp://t/,a.test,1\nhttp://t/,a.test,2\nhttp://t/,b.test,3\n";
    ImportServer server =
        new ImportServer()
            .load(
                file.getBytes(UTF_8),
                ImportServer.options(Map.of("columns", "url=url,ignore=No", "hosts", "add")));

    assertThat(server.links()).hasSize(2);
    assertThat(server.reported("repeated-url")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Short link,Destination URL\nhttps://go.test,http://t/home\nhttps://b.test/,\n",
        """
        [{"key": "_root", "shortLink": "https://go.test", "url": "http://t/home"},
         {"key": "_root", "shortLink": "https://b.test", "url": ""}]
        """
      })
  void aHomePageGetsTheAdviceToRedirectItsDomain(String file) throws IOException {
    ImportServer server =
        new ImportServer().load(file.getBytes(UTF_8), ImportServer.option("hosts", "add"));

    assertThat(server.links()).isEmpty();
    assertThat(server.reported("domain-added")).containsExactly(List.of("go.test"));
    assertThat(server.reported("root-rule")).hasSize(1);
    assertThat(server.messages())
        .noneMatch(each -> each.contains("missing"))
        .anyMatch(each -> each.endsWith("edit go.test -base-url-redirect \"http://t/home\""));
    assertThat(ImportServer.with(file).messages())
        .anyMatch(each -> each.contains("goto domains edit DEFAULT"));
  }

  @Test
  void theColumnOfCodesMayBeEmpty() throws IOException {
    ImportServer server = generate(new ImportServer(), "code,url\n,http://t/a\n,http://t/b\n");

    assertThat(server.redirects()).hasSize(2);
    assertThat(server.messages()).hasSize(2);
  }
}

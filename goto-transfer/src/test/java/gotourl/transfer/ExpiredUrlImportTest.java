package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.Keys;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiredUrlImportTest {

  private static final BaseUrl BASE = new BaseUrl("http", "go.example");

  private final MemoryStore store = new MemoryStore();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Key,Destination URL,Expired URL\n%s,https://a.example/,%s\n",
        "[{\"id\":\"x\",\"key\":\"%s\",\"url\":\"https://a.example/\",\"expiredUrl\":\"%s\"}]",
        "{\"shortCode\":\"%s\",\"longUrl\":\"https://a.example/\",\"expiredUrl\":\"%s\"}\n"
      })
  void itIsCheckedLikeAnyTarget(String file) throws IOException {
    assertThat(imported(file, "a", "HTTPS://B.example")).contains("https://b.example/");
    assertThat(imported(file, "invalid", "javascript:alert(1)")).contains("none");
    assertThat(imported(file, "chain", "http://go.example/a")).contains("http://go.example/a");
    assertThat(imported(file, "loop", "http://go.example/loop")).isEmpty();
  }

  /** Returns the expired URL of the imported link, or empty if the row was refused. */
  private Optional<String> imported(String file, String code, String url) throws IOException {
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));
    var _ =
        new Transfer(store, new MemoryCredentials(), policy, BASE, _ -> {})
            .importing("file", ImportOptions.DEFAULT, _ -> {})
            .run(new ByteArrayInputStream(file.formatted(code, url).getBytes(UTF_8)));
    Optional<Link> link = store.find(Keys.key(code)).toCompletableFuture().join();
    return link.map(each -> each.settings().expiredUrl().orElse("none"));
  }
}

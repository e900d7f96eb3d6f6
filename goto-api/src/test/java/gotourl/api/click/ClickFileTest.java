package gotourl.api.click;

import static gotourl.support.Keys.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.LinkName;
import gotourl.click.Orphan;
import gotourl.click.QueryBudget;
import gotourl.link.ShortUrls;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.service.LinkService;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests how the file format of a click export is chosen, and how the file is written. */
class ClickFileTest {

  @Test
  void theFirstKnownMediaTypeWins() {
    assertThat(ClickFile.accepted("text/csv")).contains(ClickFile.CSV);
    assertThat(ClickFile.accepted("text/html, Application/X-NDJSON;q=0.9, text/csv"))
        .contains(ClickFile.NDJSON);
    assertThat(ClickFile.accepted("application/vnd.apache.parquet")).contains(ClickFile.PARQUET);
    for (String page : new String[] {"", "*/*", "application/json, text/csv", "text/*"}) {
      assertThat(ClickFile.accepted(page)).as(page).isEmpty();
    }
  }

  @Test
  void theStoreWritesParquetWithTheNamesOfLinks() throws Exception {
    MemoryStore store = new MemoryStore();
    BaseUrl base = BaseUrl.parse("goto.example");
    LinkService links =
        new LinkService(store, new UrlPolicy(new UrlPolicy.Options(base, Set.of())));
    var _ = store.add(key("docs"), "http://a/");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ClickFile.PARQUET.write(
        writesNamesOf(0, 1, Orphan.BASE.number(0)),
        ClickFilter.ALL,
        ZoneOffset.UTC,
        new LinkLabels(
            new LinkClicks(links, new MemoryClicks()),
            new LinkClicks(links, new MemoryClicks()),
            new ShortUrls(base, store.domains()),
            _ -> true,
            new HashMap<>()),
        out,
        QueryBudget.DEFAULT);
    assertThat(out.toString(UTF_8))
        .isEqualTo(
            List.of(new LinkName("", "docs"), new LinkName("", ""), new LinkName("", ""))
                .toString());
  }

  /**
   * Returns a stub store for Parquet exports. Instead of writing a Parquet file, it looks up the
   * name of each given link number and writes the names as text.
   */
  @SuppressWarnings("unchecked")
  private static ClickStore writesNamesOf(long... numbers) {
    return (ClickStore)
        Proxy.newProxyInstance(
            ClickFileTest.class.getClassLoader(),
            new Class<?>[] {ClickStore.class},
            (_, method, arguments) -> {
              assertThat(method.getName()).isEqualTo("writeParquet");
              Function<Long, LinkName> names = (Function<Long, LinkName>) arguments[1];
              ((OutputStream) arguments[2])
                  .write(
                      LongStream.of(numbers)
                          .mapToObj(names::apply)
                          .collect(Collectors.toList())
                          .toString()
                          .getBytes(UTF_8));
              return null;
            });
  }
}

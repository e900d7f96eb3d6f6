package gotourl.transfer;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import gotourl.owner.Owner;
import gotourl.readers.DuckDb;
import gotourl.readers.ParquetReader;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.export.ExportTask;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that third-party readers can read a Parquet export of links. */
@Tag("readers")
class ParquetExportTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");

  @TempDir private Path directory;

  private final MemoryStore store = new MemoryStore();

  static Stream<ParquetReader> readers() {
    return ParquetReader.all();
  }

  private Path export() throws IOException {
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));
    ExportTask task =
        new Transfer(store, new MemoryCredentials(), policy, BASE).exporting(LinkFilter.ALL);
    Path file = directory.resolve("links.parquet");
    try (OutputStream out = Files.newOutputStream(file)) {
      task.run(out, new ExportOptions(ExportFormat.PARQUET, false), _ -> {});
    }
    assertThat(task.links()).isEqualTo(store.size());
    return file;
  }

  private Link add(String code, String target, LinkSettings settings, LinkMetadata metadata) {
    store.add(key(code), new LinkContent(target, settings, metadata, LinkContent.NO_AUTHOR));
    return store.find(key(code)).toCompletableFuture().join().orElseThrow();
  }

  private static TagName tag(String name) {
    return ((TagName.Valid) TagName.parse(name)).name();
  }

  @ParameterizedTest
  @MethodSource("readers")
  void everyLinkIsARow(ParquetReader reader) throws IOException {
    Link plain = add("plain", "https://example.com/", LinkSettings.NONE, LinkMetadata.EMPTY);
    Link full =
        add(
            "é/\uD83D\uDE00",
            "https://example.com/?q=it's",
            LinkSettings.NONE
                .withPrivate(true)
                .withExtraPath(ExtraPath.APPEND)
                .withTemplate(Optional.of(UrlTemplate.of("https://example.com/{1}"))),
            new LinkMetadata("A \"title\"", "a note", Tags.of(List.of(tag("shop"), tag("é"))))
                .withOwner(Owner.ofGroup("Sales"))
                .withExternalId("cust_42"));
    assertThat(reader.rows(export()))
        .containsExactly(
            List.of(
                plain.number(),
                "",
                "plain",
                plain.target(),
                "",
                "",
                plain.created().truncatedTo(ChronoUnit.MILLIS),
                plain.number(),
                "none",
                "",
                "",
                "public",
                ""),
            List.of(
                full.number(),
                "",
                full.key().code(),
                full.target(),
                "A \"title\"",
                "shop,é",
                full.created().truncatedTo(ChronoUnit.MILLIS),
                full.number(),
                "append",
                "https://example.com/{1}",
                "group:Sales",
                "private",
                "cust_42"));
  }

  @ParameterizedTest
  @MethodSource("readers")
  void anExportCanHaveNoLinks(ParquetReader reader) throws IOException {
    assertThat(reader.rows(export())).isEmpty();
  }

  /** The links exceed both the row limit and the size limit of a row group. */
  @ParameterizedTest
  @MethodSource("readers")
  void manyLinksAreSeveralRowGroups(ParquetReader reader) throws IOException {
    List<String> codes = new ArrayList<>();
    for (int i = 0; i < 70_000; i++) {
      codes.add("c" + i);
      String path = i < 3_000 ? "x".repeat(1_500) : "";
      store.add(key("c" + i), LinkContent.to("https://example.com/" + path));
    }
    assertThat(reader.rows(export())).extracting(row -> row.get(2)).isEqualTo(codes);
  }

  @Test
  void theNumberOfALinkHasTheTypeThatItHasInTheClickFiles() throws IOException {
    assertThat(new DuckDb().columns(export()))
        .containsExactly(
            "link BIGINT",
            "domain VARCHAR",
            "code VARCHAR",
            "target VARCHAR",
            "title VARCHAR",
            "tags VARCHAR",
            "created TIMESTAMP WITH TIME ZONE",
            "current_link BIGINT",
            "extra_path VARCHAR",
            "template VARCHAR",
            "owner VARCHAR",
            "visibility VARCHAR",
            "external_id VARCHAR");
  }
}

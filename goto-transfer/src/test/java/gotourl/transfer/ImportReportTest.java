package gotourl.transfer;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.text.OptionSpec;
import gotourl.transfer.model.RedirectCounts;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.TransferException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what an import reports about links that do not work as they did in the source. */
class ImportReportTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");

  private final MemoryStore store = new MemoryStore();

  private Report run(ImportOptions options, String file) throws IOException {
    return run(options, file.getBytes(StandardCharsets.UTF_8));
  }

  private Report run(ImportOptions options, byte[] file) throws IOException {
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));
    return new Transfer(store, new MemoryCredentials(), policy, BASE, _ -> {})
        .importing("file", options, _ -> {})
        .run(new ByteArrayInputStream(file));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void countsTheLinksThatDoNotRedirectAsBefore(boolean isDryRun) throws IOException {
    Report report =
        run(
            isDryRun ? ImportOptions.DEFAULT.dry() : ImportOptions.DEFAULT,
            """
            code,url,disabled,paused,expires,starts_at,max_clicks,clicks,redirect_type,ios,archived
            off,http://t/,0,1
            old,http://t/,,,2020-01-01
            soon,http://t/,,,,2999-01-01
            spent,http://t/,,,,,5,7
            framed,http://t/,,,,,,,cloak
            app,http://t/,,,,,,,,http://apps/
            ^/news,http://t/
            ^/both,http://t/,1
            hidden,http://t/,,,,,,,,,true
            hidden,http://other/,1
            """);

    assertThat(report)
        .isEqualTo(new Report(9, 0, 0, 0, 1, 0).with(new RedirectCounts(2, 1, 1, 1, 0, 3)));
    assertThat(report.redirectSummary())
        .isEqualTo(
            "links that will not redirect: 5 (2 disabled, 1 expired, 1 not yet valid, 1 used up);"
                + " links that redirect differently than before: 3; further rows that are rejected,"
                + " taken or renamed: 1");
  }

  @Test
  void countsAnExistingLinkThatStaysInTheTrash() throws IOException {
    run(ImportOptions.DEFAULT, "{\"shortCode\":\"a\",\"longUrl\":\"http://t/\",\"binned\":true}\n");

    assertThat(run(ImportOptions.DEFAULT, "code,url\na,http://t/\n").redirects().binned()).isOne();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          status | hidden | 0
          is_archived | true | 0
          status,archive_on | archived, | 1
          archive_on | 2020-01-01 | 1
          """)
  void archivingStopsALinkOnlyAtBlink(String columns, String cells, int inactive)
      throws IOException {
    Report report =
        run(ImportOptions.DEFAULT, "code,url," + columns + "\na,http://t/," + cells + "\n");

    assertThat(report.added()).isOne();
    assertThat(report.redirects().inactive()).isEqualTo(inactive);
  }

  @ParameterizedTest
  @ValueSource(strings = {"is_private,yes", "visibility,Workspace", "status,private"})
  void keepsALinkPrivate(String column) throws IOException {
    run(ImportOptions.DEFAULT, "code,url," + column.replace(",", "\na,http://t/,") + "\n");

    assertThat(
            store.find(key("a")).toCompletableFuture().join().orElseThrow().settings().isPrivate())
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO yourls_url VALUES ('a','http://t/','%s','soon','::1','many');",
        "{\"type\":\"link\",\"tags\":[[1]],\"owner\":7,\"ogTitle\":\"%s\",\"shortCode\":\"a\",\"longUrl\":\"http://t/\"}",
        "code,url,title,created,clicks,tags,ogImage\na,http://t/,%s,soon,many,%1$s,none.png\n"
      })
  void keepsALinkWhoseDescriptiveFieldsAreInvalid(String file) throws IOException {
    Report report = run(ImportOptions.DEFAULT, file.formatted("x".repeat(5_000)));

    assertThat(report.added()).isOne();
    assertThat(report.refused()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {",", "\t"})
  void anUnreadableCellCostsTheLinkOnlyIfItAffectsTheRedirect(String separator) throws IOException {
    String file =
        """
        code,url,title,tags,other
        a,http://t/,ééééé,é,é
        c,http://t/,%s,,%1$s
        e,http://t/%1$s
        """
            .formatted("x".repeat(70_000));

    Report report = run(ImportOptions.DEFAULT, file.replace(",", separator));

    assertThat(report.added()).isEqualTo(2);
    assertThat(report.refused()).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "requires_login, 1, 1, 0",
    "secret, x9, 1, 0",
    "pin, 4711, 1, 0",
    "pin, true, 0, 0",
    "ttl, 3600, 1, 0",
    "ttl, -1, 0, 0",
    "ttl, 2999-01-01T00:00:00Z, 0, 0",
    "ttl, 1600000000, 0, 1"
  })
  void aRestrictionThatCannotBeImportedDisablesTheLink(
      String column, String cell, int disabled, int expired) throws IOException {
    assertThat(run(ImportOptions.DEFAULT, "code,url,%s\na,http://t/,%s\n".formatted(column, cell)))
        .isEqualTo(
            new Report(1, 0, 0, 0, 0, 0).with(new RedirectCounts(disabled, expired, 0, 0, 0, 0)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Dear team\nthe links follow tomorrow\n",
        "CREATE TABLE t (a int, b int);\nINSERT INTO t VALUES (1, 2);\n",
        "[[redirects]]\nhere = '/a'\nthere = 'http://t/'\n",
        ":80 {\nmap {path} {x} {\n/a b\n}\nrespond {x}\n}\n"
      })
  void failsAndNamesTheRemedyIfNothingIsUnderstood(String file) {
    assertThatThrownBy(() -> run(ImportOptions.DEFAULT, file))
        .isInstanceOf(TransferException.class)
        .hasMessageContaining("-columns")
        .hasMessageNotContaining("yourls-sql");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code,url,other\n",
        "[]\n",
        "{\"count\": 0, \"links\": [], \"next\": null}",
        "CREATE TABLE links (slug text, url text);\n",
        "code,url,password\na,http://t/,secret\n"
      })
  void succeedsWithAnEmptyExportOrRowsThatAreRefusedForAReason(String file) throws IOException {
    assertThat(run(ImportOptions.DEFAULT, file).added()).isZero();
  }

  private static ImportOptions with(OptionSpec option, String value) {
    ImportOptionsParser parser = new ImportOptionsParser();
    if (!value.isEmpty()) {
      parser.set(option, value);
    }
    return ((ImportOptionsParser.Valid) parser.parse(false)).options();
  }

  @ParameterizedTest
  @CsvSource({"disable, 2", "auto, 0", "'', 0"})
  void archivedLinksAreDisabledOnlyOnRequest(String choice, int disabled) throws IOException {
    String file = "code,url,archived,status\na,http://t/,true,\nb,http://t/,,hidden\n";

    assertThat(run(with(ImportOption.INACTIVE, choice), file).redirects().inactive())
        .isEqualTo(disabled);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '' | code,url~soon,
          '' | code,url,title~,,Soon
          '' | [{"slug": "soon", "url": ""}]
          '' | {"shortCode": "soon", "longUrl": ""}
          '' | map $uri $new {~default "";~}
          nginx-map | default "";
          vercel | {"cleanUrls": true}
          vercel | {"redirects": [{"source": "/soon"}]}
          netlify-toml | [build]~publish = "site"
          apache | Options -Indexes
          caddy | go.test {~file_server~}
          yaml | links: []
          json | {}
          """)
  void succeedsWithARecognizedFileThatHasNoLinks(String format, String file) throws IOException {
    assertThat(run(with(ImportOption.FROM, format), file.replace('~', '\n') + "\n").added())
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"csv", "json", "yaml", "vercel", "netlify-toml", "nginx-map", "apache", "caddy"})
  void failsIfTheFileIsNotInTheNamedFormat(String format) {
    assertThatThrownBy(() -> run(with(ImportOption.FROM, format), "Dear team\nthe links follow\n"))
        .isInstanceOf(TransferException.class);
  }

  @Test
  void storesTheCountsWhereEarlierReleasesDoNotRead() {
    Report report =
        Report.NONE.with(new RedirectCounts(1, 2, 3, 4, 5, 6)).with(new Report.AliasReport(7, 8));
    JobSummary job =
        new JobSummary(
            1,
            JobSummary.Kind.IMPORT,
            JobSummary.State.DONE,
            "file",
            0,
            Instant.EPOCH,
            null,
            report,
            JobSummary.UndoReport.NOTHING,
            0,
            "",
            "",
            false,
            Set.of(),
            Set.of("a.example"),
            false);
    byte[] stored = JobSummaryCodec.encode(job);

    assertThat(JobSummaryCodec.decode(stored)).contains(job);
    assertThat(new String(stored, StandardCharsets.UTF_8).split("}", 2)[0])
        .doesNotContain("disabled", "aliases");
  }
}

package gotourl.transfer;

import static gotourl.transfer.ImportOptions.OnConflict.KEEP;
import static gotourl.transfer.ImportOptions.OnConflict.REPLACE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.JsonTree;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.ImportOptions.OnConflict;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the warnings about existing links that an import leaves unchanged. */
class KeptLinkWarningsTest {
  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");
  private static final int ADMIN = 7;

  private final AtomicLong millis = new AtomicLong(1_700_000_000_000L);
  private final InstantSource clock = () -> Instant.ofEpochMilli(millis.incrementAndGet());
  private final MemoryStore store = new MemoryStore(false, clock);
  private final Transfer transfer =
      new Transfer(
          store,
          new MemoryCredentials(),
          new UrlPolicy(new UrlPolicy.Options(BASE, Set.of())),
          BASE);
  private final Jobs jobs;

  KeptLinkWarningsTest(@TempDir Path directory) {
    jobs = new Jobs(directory, clock);
  }

  @Test
  void aLongerLifeInTheSourceIsReported() throws Exception {
    String file = "code,url,expires\na,http://t1/,2090-01-01T00:00:00Z\n";
    load(KEEP, file);
    String later = file.replace("2090", "2095");

    assertThat(load(KEEP, later)).containsExactly("same", "ends-earlier [a, validUntil]");
    assertThat(load(REPLACE, later)).containsExactly("replaced", "more-public [a, validUntil]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          code,url,password;a,http://t1/,secret                            | password
          code,url,private;a,http://t1/,perhaps                            | private
          code,url,expires;a,http://t1/,soon                               | validUntil
          code,url,enabled;a,mailto:a@b.example,false                     | disabled
          {'shortCode':'z','longUrl':'http://t1/'};{'shortCode':'a','longUrl':'http://t1/','hasPassword':true} | password
          """)
  void aRefusedRowWarnsOfItsOpenLink(String lines, String restriction) throws Exception {
    String file = lines.replace(';', '\n');
    assertThat(load(KEEP, file)).noneMatch(line -> line.startsWith("stays-public"));
    load(KEEP, row("a", "http://t1/"));

    for (OnConflict policy : OnConflict.values()) {
      assertThat(load(policy, file)).endsWith("stays-public [a, " + restriction + "]");
    }
  }

  private static String row(String code, String target) {
    return "code,url\n" + code + "," + target + "\n";
  }

  /** Imports a file, and returns the lines of the report, which a dry run must have predicted. */
  private List<String> load(OnConflict policy, String file) throws Exception {
    ImportOptions options = ImportOptions.DEFAULT.onConflict(policy);
    String predicted = report(options.dry(), file);
    String report = report(options, file);
    assertThat(predicted).as("the dry run").isEqualTo(report);
    return report
        .lines()
        .map(JsonTree::object)
        .map(line ->
            (line.getOrDefault("outcome", "")
                    + (line.containsKey("code")
                        ? " " + line.get("code") + " " + line.get("values")
                        : ""))
                .strip())
        .toList();
  }

  private String report(ImportOptions options, String file) throws Exception {
    var in = new ByteArrayInputStream(file.replace('\'', '"').getBytes(UTF_8));
    JobSummary job = jobs.runImport(transfer, "rows", options, true, ADMIN, in, _ -> {}).job();
    assertThat(job.state()).as(job.message()).isEqualTo(JobSummary.State.DONE);
    return TestImports.report(jobs, job.id());
  }
}

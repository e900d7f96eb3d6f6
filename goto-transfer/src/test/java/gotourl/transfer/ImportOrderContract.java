package gotourl.transfer;

import static gotourl.transfer.ImportOptions.OnConflict.REPLACE;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkStore;
import gotourl.support.Seed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that rows which compete for external IDs take effect in the order of their file. */
public abstract class ImportOrderContract {

  private static final String HEADER = "code,url,externalId\n";

  /** Stands for the prefix that keeps the links and IDs of the two runs apart. */
  private static final String RUN = "@";

  private static final int IDS = 8;

  /** Returns an empty store. */
  protected abstract LinkStore store() throws Exception;

  @Test
  void aFileHasTheSameResultsAsItsRowsOneByOne(@TempDir Path jobs) throws Exception {
    Random random = new Random(Seed.next("ImportOrder"));
    RoundTrips server = new RoundTrips(store(), jobs);
    List<String> codes = new ArrayList<>();
    for (int round = Seed.rounds(10, 100); round > 0; round--) {
      // The first files also create links.
      IntStream.range(codes.size(), Math.min(codes.size() + 6, 24))
          .forEach(i -> codes.add(RUN + i));
      Collections.shuffle(codes, random);
      List<String> rows = codes.stream().map(code -> row(code, random)).toList();

      List<String> expected = new ArrayList<>();
      for (String row : rows) {
        expected.addAll(load(server, "one-", row));
      }

      assertThat(load(server, "all-", String.join("", rows))).isEqualTo(expected);
      assertThat(ids(server, "all-", codes)).isEqualTo(ids(server, "one-", codes));
    }
  }

  private static String row(String code, Random random) {
    String id = random.nextInt(3) == 0 ? "" : RUN + "id" + random.nextInt(IDS);
    return "%s,https://example.org/%d,%s\n".formatted(code, random.nextInt(2), id);
  }

  private static List<String> load(RoundTrips server, String run, String rows) throws Exception {
    return server.load(REPLACE, HEADER + rows.replace(RUN, run)).stream()
        .map(result -> result.replace(run, RUN))
        .toList();
  }

  private static List<String> ids(RoundTrips server, String run, List<String> codes) {
    return codes.stream()
        .map(code -> server.link(code.replace(RUN, run)).metadata().externalId().replace(run, RUN))
        .toList();
  }
}

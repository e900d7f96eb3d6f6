package gotourl.outbound.check;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.BrokenLinks.Reason;
import gotourl.link.LinkCheckStore;
import gotourl.link.LinkCheckStore.Progress;
import gotourl.link.LinkState.LinkStates;
import gotourl.support.LinkCheckStoreContract;
import gotourl.support.LogLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinkCheckFilesTest extends LinkCheckStoreContract {

  @TempDir private Path data;

  @Override
  protected LinkCheckStore open() {
    return new LinkCheckFiles(data.resolve("outbound"));
  }

  @Test
  void damagedLinesAreSkippedWithAWarning() throws IOException {
    open().update(List.of(failure(1, 3, Reason.DNS)), Set.of());
    Path directory = data.resolve("outbound");
    Files.writeString(
        directory.resolve(LinkCheckFiles.FAILURES), "2 5 1\nü\n", StandardOpenOption.APPEND);
    Files.writeString(directory.resolve(LinkCheckFiles.PROGRESS), TIME + " -1 0\n");
    try (LogLines log = LogLines.of(LinkCheckFiles.class)) {
      assertThat(open().failures()).containsExactly(failure(1, 3, Reason.DNS));
      assertThat(open().progress()).isEqualTo(Progress.START);
      assertThat(log.lines()).filteredOn(line -> line.contains("is damaged")).hasSize(2);
    }
  }

  @Test
  void aFullTableStillUpdatesItsLinksButAddsNoMore() {
    FailureTable table =
        new FailureTable(open(), () -> new LinkStates(Instant.EPOCH, _ -> 0), _ -> true);
    int max = LinkCheckStore.MAX_FAILURES;
    table.update(
        IntStream.rangeClosed(0, max).mapToObj(i -> failure(i, 1, Reason.DNS)).toList(), Set.of());
    table.update(List.of(failure(0, 3, Reason.DNS), failure(max, 3, Reason.DNS)), Set.of());
    assertThat(table.contains(0)).isTrue();
    assertThat(table.contains(max)).isFalse();
    assertThat(open().failures()).hasSize(max);
  }
}

package gotourl.store.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.WebhookStoreContract;
import gotourl.webhook.WebhookStore;
import gotourl.webhook.WebhookStore.Chunk;
import gotourl.webhook.WebhookStore.Segment;
import gotourl.webhook.WebhookStore.Segment.State;
import gotourl.webhook.WebhookStore.SegmentWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WebhookFilesTest extends WebhookStoreContract {

  @TempDir private Path data;

  @Override
  protected WebhookStore open() {
    return WebhookFiles.in(data);
  }

  private Path onlyFile() throws IOException {
    try (Stream<Path> files = Files.list(data.resolve(WebhookFiles.DIRECTORY))) {
      return files.findFirst().orElseThrow();
    }
  }

  @Test
  void aSegmentThatACrashHasCutOffKeepsItsWholeRecords() throws Exception {
    SegmentWriter writer = open().createSegment();
    writer.append(records("one", "two"), true);
    writer.abandon();
    byte[] whole = Files.readAllBytes(onlyFile());

    for (int length = whole.length / 2; length < whole.length; length++) {
      Files.write(onlyFile(), Arrays.copyOf(whole, length));
      try (WebhookStore store = open()) {
        Segment segment = onlySegment(store);
        Chunk chunk = store.read(segment.id(), 0, 100);

        assertThat(segment.state()).isEqualTo(State.ABANDONED);
        assertThat(texts(chunk)).containsExactly("one");
        assertThat(chunk.next()).isEqualTo(segment.end());
      }
    }
  }

  @Test
  void aDamagedRecordIsSkipped() throws Exception {
    writeSegment(open(), "one", "two", "six");
    byte[] bytes = Files.readAllBytes(onlyFile());
    bytes[2 * bytes.length / 3 - 1] ^= 1;
    Files.write(onlyFile(), bytes);

    try (WebhookStore store = open()) {
      assertThat(texts(store.read(onlySegment(store).id(), 0, 100))).containsExactly("one", "six");
    }
  }

  @Test
  void aCopyOfTheDirectoryIsAnotherInstallation(@TempDir Path copy) throws Exception {
    String original = open().installation();
    Path directory = Files.createDirectory(copy.resolve(WebhookFiles.DIRECTORY));
    Files.copy(
        onlyFile(),
        directory.resolve(onlyFile().getFileName()),
        StandardCopyOption.COPY_ATTRIBUTES);

    assertThat(WebhookFiles.in(copy).installation()).isNotEqualTo(original);
  }
}

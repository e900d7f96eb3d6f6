package gotourl.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The behavior that a directory and a bucket have in common. */
abstract class ObjectStorageContract {

  abstract ObjectStorage storage();

  @Test
  void anObjectCanBeWrittenReadListedAndDeleted() throws IOException {
    byte[] content = new byte[FileUploader.MAX_EXTENT_BYTES];
    new Random(1).nextBytes(content);
    assertThat(storage().get("data/a")).isEmpty();
    assertThat(storage().list("data/")).isEmpty();

    storage().put("data/a", content);
    storage().put("states/b", new byte[1]);

    assertThat(storage().get("data/a").orElseThrow().content()).isEqualTo(content);
    assertThat(storage().list("data/")).isEqualTo(Map.of("a", (long) content.length));
    storage().delete("data/a");
    storage().delete("data/a");
    assertThat(storage().version("data/a")).isEqualTo(ObjectStorage.ABSENT);
  }

  @Test
  void aConditionalWriteNeedsTheCurrentVersion() throws IOException {
    String first = storage().putIf("head", new byte[] {1}, ObjectStorage.ABSENT).orElseThrow();
    assertThat(storage().putIf("head", new byte[] {2}, ObjectStorage.ABSENT)).isEmpty();

    String second = storage().putIf("head", new byte[] {3}, first).orElseThrow();

    assertThat(storage().putIf("head", new byte[] {4}, first)).isEmpty();
    assertThat(storage().version("head")).isEqualTo(second);
    assertThat(storage().get("head").orElseThrow().version()).isEqualTo(second);
    assertThat(storage().get("head").orElseThrow().content()).containsExactly(3);
  }
}

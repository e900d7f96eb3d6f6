package gotourl.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("s3")
class S3StorageTest extends ObjectStorageContract {
  private static @Nullable S3Server server;

  private final ObjectStorage storage;

  S3StorageTest() throws Exception {
    storage = server().storage("a prefix+/" + UUID.randomUUID() + "/", S3Server.VARIABLES);
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    server = new S3Server(directory);
  }

  @AfterAll
  static void stop() {
    server().close();
  }

  private static S3Server server() {
    return Objects.requireNonNull(server);
  }

  @AfterEach
  void close() {
    storage.close();
  }

  @Override
  ObjectStorage storage() {
    return storage;
  }

  @Test
  void aListingHasAllPages() throws IOException {
    for (int i = 0; i < 1_001; i++) {
      storage.put("data/" + i, new byte[1]);
    }
    assertThat(storage.list("data/")).hasSize(1_001);
  }

  @ParameterizedTest
  @ValueSource(strings = {"AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"})
  void aWrongKeyIsNamed(String variable) throws Exception {
    Map<String, String> variables = new HashMap<>(S3Server.VARIABLES);
    variables.put(variable, "wrong");
    try (ObjectStorage denied = server().storage("", variables)) {
      assertThatThrownBy(() -> denied.version("head")).hasMessageContaining("check " + variable);
    }
  }

  @Test
  void aMissingBucketIsNotAnEmptyReplica() throws Exception {
    ReplicaLocation.Bucket other = new ReplicaLocation.Bucket("other", "");
    try (Replica replica =
        new Replica(other, S3Storage.open(other, server().access(S3Server.VARIABLES)), null)) {
      assertThatThrownBy(replica::head).hasMessageContaining("the bucket \"other\" does not exist");
    }
  }
}

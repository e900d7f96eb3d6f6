package gotourl.replica;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.replica.ReplicaFile.Extent;
import gotourl.store.embedded.StoreBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads and writes the objects of a replica, encrypted if there is a key. Thread-safe. */
public final class Replica implements AutoCloseable {

  /** The key of the current state, which is the only object that is ever overwritten. */
  static final String HEAD = "goto-replica";

  static final String DATA = "data/";
  static final String STATES = "states/";

  private static final byte[] ENCRYPTED = "age-encryption.org/".getBytes(US_ASCII);
  private static final int NAME_BYTES = 12;

  /** A state with the version of its object. */
  record Versioned(ReplicaState state, String version) {}

  private final ReplicaLocation location;
  private final ObjectStorage storage;
  private final @Nullable ReplicaKey key;
  private final SecureRandom random = new SecureRandom();

  Replica(ReplicaLocation location, ObjectStorage storage, @Nullable ReplicaKey key) {
    this.location = location;
    this.storage = storage;
    this.key = key;
  }

  /**
   * Prepares access to a replica, without sending a request.
   *
   * @param access provides the settings for a bucket, and is not called for a directory
   */
  public static Replica open(
      ReplicaLocation location, Optional<Path> keyFile, BucketAccess.Source access)
      throws IOException {
    ReplicaKey key = keyFile.isPresent() ? ReplicaKey.read(keyFile.get()) : null;
    ObjectStorage storage =
        switch (location) {
          case ReplicaLocation.Directory(Path path) -> new DirectoryStorage(path);
          case ReplicaLocation.Bucket bucket -> S3Storage.open(bucket, access.get());
        };
    return new Replica(location, storage, key);
  }

  public ReplicaLocation location() {
    return location;
  }

  /** Describes a failure in one line. */
  public static String reason(IOException e) {
    return StoreBackup.reason(e);
  }

  /** Returns the days, in UTC, at whose start an earlier state was current. */
  public NavigableSet<LocalDate> days() throws IOException {
    NavigableSet<LocalDate> days = new TreeSet<>();
    for (String name : storage.list(STATES).keySet()) {
      try {
        days.add(LocalDate.parse(name));
      } catch (DateTimeParseException _) {
        // Other objects, such as temporary files, are not states.
      }
    }
    return days;
  }

  /** Returns the current state, or empty if nothing has been written here. */
  Optional<Versioned> head() throws IOException {
    Optional<Versioned> head = read(HEAD);
    if (head.isEmpty() && !(storage.list(STATES).isEmpty() && storage.list(DATA).isEmpty())) {
      throw new DamagedObjectException(HEAD, "is missing, although there are other objects", null);
    }
    return head;
  }

  ReplicaState state(LocalDate day) throws IOException {
    return read(STATES + day)
        .orElseThrow(() -> new DamagedObjectException(STATES + day, "is missing", null))
        .state();
  }

  private Optional<Versioned> read(String name) throws IOException {
    ObjectStorage.Stored stored = storage.get(name).orElse(null);
    if (stored == null) {
      return Optional.empty();
    }
    byte[] content = stored.content();
    boolean isEncrypted =
        content.length >= ENCRYPTED.length
            && Arrays.equals(content, 0, ENCRYPTED.length, ENCRYPTED, 0, ENCRYPTED.length);
    if (key == null && isEncrypted) {
      throw ReplicaException.refused("it is encrypted; pass its key file as -replica-key");
    }
    if (key != null && !isEncrypted) {
      var _ = ReplicaState.decode(name, content); // Reports damage as such.
      throw ReplicaException.refused(
          "it is not encrypted; omit -replica-key, or use a new URL for an encrypted replica");
    }
    byte[] plain =
        decrypted(content)
            .orElseThrow(() ->
                new DamagedObjectException(
                    name, "was encrypted with another key than -replica-key, or is damaged", null));
    return Optional.of(new Versioned(ReplicaState.decode(name, plain), stored.version()));
  }

  String headVersion() throws IOException {
    return storage.version(HEAD);
  }

  /** See {@link ObjectStorage#putIf}. */
  Optional<String> replaceHead(ReplicaState state, String version) throws IOException {
    return storage.putIf(HEAD, encrypted(state.encode()), version);
  }

  /** Stores the state that was current at the start of a day, unless that day already has one. */
  void keep(LocalDate day, ReplicaState state) throws IOException {
    var _ = storage.putIf(STATES + day, encrypted(state.encode()), ObjectStorage.ABSENT);
  }

  void deleteState(LocalDate day) throws IOException {
    storage.delete(STATES + day);
  }

  /** Returns a random name for an object or a state. */
  String newName() {
    byte[] name = new byte[NAME_BYTES];
    random.nextBytes(name);
    return HexFormat.of().formatHex(name);
  }

  Extent write(String object, byte[] bytes) throws IOException {
    storage.put(DATA + object, encrypted(bytes));
    return Extent.of(object, bytes);
  }

  /** Reads a part of a file, and checks it. */
  byte[] read(Extent extent, String path) throws IOException {
    String name = DATA + extent.object();
    byte[] stored =
        storage
            .get(name)
            .orElseThrow(() ->
                new DamagedObjectException(name, "is missing; it holds a part of " + path, null))
            .content();
    return decrypted(stored)
        .filter(extent::matches)
        .orElseThrow(
            () -> new DamagedObjectException(name, "is damaged; it holds a part of " + path, null));
  }

  /** Returns what is left of a damaged extent, filled up with zeros. */
  byte[] remains(Extent extent) throws IOException {
    try {
      Optional<byte[]> left =
          storage.get(DATA + extent.object()).flatMap(stored -> decrypted(stored.content()));
      return Arrays.copyOf(left.orElse(new byte[0]), extent.size());
    } catch (DamagedObjectException archived) {
      return new byte[extent.size()];
    }
  }

  /** Returns the sizes of all objects with file data, by name. */
  Map<String, Long> objects() throws IOException {
    return storage.list(DATA);
  }

  void delete(String object) throws IOException {
    storage.delete(DATA + object);
  }

  /** Checks that the storage can be written, and that it rejects a write whose condition fails. */
  void checkWritable() throws IOException {
    if (storage instanceof DirectoryStorage directory) {
      directory.prepare();
    }
    String probe = "probe-" + newName();
    byte[] other = {1};
    storage.put(probe, new byte[] {0});
    boolean isHonored;
    try {
      String first = storage.version(probe);
      isHonored = storage.putIf(probe, other, ObjectStorage.ABSENT).isEmpty();
      var _ = storage.putIf(probe, other, first);
      isHonored &=
          !storage.version(probe).equals(first)
              && storage.putIf(probe, new byte[] {2}, first).isEmpty();
    } finally {
      storage.delete(probe);
    }
    if (!isHonored) {
      throw withoutConditionalWrites();
    }
  }

  static ReplicaException withoutConditionalWrites() {
    return ReplicaException.refused(
        "the storage does not support conditional writes (If-Match and If-None-Match), so two servers could overwrite each other's data; use another service");
  }

  private byte[] encrypted(byte[] plain) throws IOException {
    return key == null ? plain : key.encrypt(plain);
  }

  private Optional<byte[]> decrypted(byte[] stored) {
    return key == null ? Optional.of(stored) : key.decrypt(stored);
  }

  @Override
  public void close() {
    storage.close();
  }
}

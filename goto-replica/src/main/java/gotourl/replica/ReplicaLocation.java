package gotourl.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Where a replica is: below a prefix in an S3 bucket, or in a directory. */
public sealed interface ReplicaLocation {

  /** The first name of an S3 URL that has been parsed as a path. */
  String SCHEME = "s3:";

  /**
   * A part of a bucket.
   *
   * @param prefix the start of all keys, which is empty or ends with a slash
   */
  record Bucket(String name, String prefix) implements ReplicaLocation {

    @Override
    public String toString() {
      return (SCHEME + "//" + name + "/" + prefix).replaceFirst("/$", "");
    }
  }

  record Directory(Path path) implements ReplicaLocation {

    @Override
    public String toString() {
      return path.toString();
    }
  }

  default boolean sharesDeviceWith(Path data) {
    try {
      return this instanceof Directory(Path path)
          && Files.getAttribute(path, "unix:dev").equals(Files.getAttribute(data, "unix:dev"));
    } catch (IOException | UnsupportedOperationException unknown) {
      return false; // The uploads report a directory that is missing.
    }
  }

  /** Returns the location that the user has typed, whether it exists or not. */
  static ReplicaLocation of(Path typed) {
    if (!typed.startsWith(SCHEME)) {
      return new Directory(typed.toAbsolutePath().normalize());
    }
    int names = typed.getNameCount();
    return new Bucket(
        names > 1 ? typed.getName(1).toString() : "",
        names > 2 ? typed.subpath(2, names) + "/" : "");
  }

  /** Returns the location if the user has typed an S3 URL or the directory of a replica. */
  static Optional<ReplicaLocation> ifReplica(Path typed) {
    boolean isReplica =
        typed.startsWith(SCHEME)
            || Files.exists(typed.resolve(Replica.HEAD))
            // The current state may be lost.
            || (Files.isDirectory(typed.resolve(Replica.STATES))
                && Files.isDirectory(typed.resolve(Replica.DATA)));
    return isReplica ? Optional.of(of(typed)) : Optional.empty();
  }
}

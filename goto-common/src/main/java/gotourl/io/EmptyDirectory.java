package gotourl.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides which entries a directory can have and still count as empty. */
public final class EmptyDirectory {

  /** Matches hidden files and the housekeeping files that operating systems and tools create. */
  private static final Pattern HOUSEKEEPING =
      Pattern.compile(
          "(?is)\\..*|lost\\+found|(eh)?thumbs\\.db|desktop\\.ini|\\$recycle\\.bin|System Volume Information"
              + "|Icon\r|__MACOSX|Network Trash Folder|Temporary Items|CVS"
              + "|[@#~](eaDir|tmp|recycle|snapshot|sharebin|Recently-Snapshot)");

  private EmptyDirectory() {}

  /** Returns the names of a directory's entries. */
  public static List<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  /** Returns the first name that is neither housekeeping nor one of the caller's own files. */
  public static Optional<String> firstOther(Collection<String> names, Predicate<String> isOwn) {
    return names.stream()
        .filter(name -> !isOwn.test(name) && !HOUSEKEEPING.matcher(name).matches())
        .sorted()
        .findFirst();
  }
}

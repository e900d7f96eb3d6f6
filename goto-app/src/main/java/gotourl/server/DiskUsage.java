package gotourl.server;

import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Measures the size of the data directory and the free space on its disk. Calls may block. */
final class DiskUsage {

  private final Path directory;

  DiskUsage(Path directory) {
    this.directory = directory;
  }

  void measure(Metrics metrics) {
    metrics.read(Metric.DATA_BYTES, () -> orNaN(bytes()));
    metrics.read(Metric.DISK_FREE_BYTES, () -> orNaN(freeBytes()));
  }

  /** Returns the disk space available to this process, or empty if it is unknown. */
  OptionalLong freeBytes() {
    // Unlike FileStore, File needs no mount table, which a chroot lacks. It returns 0 on failure.
    File file = directory.toFile();
    return file.getTotalSpace() == 0
        ? OptionalLong.empty()
        : OptionalLong.of(file.getUsableSpace());
  }

  private OptionalLong bytes() {
    try (Stream<Path> files = Files.list(directory)) {
      return OptionalLong.of(files.mapToLong(DiskUsage::size).sum());
    } catch (IOException | UncheckedIOException e) {
      return OptionalLong.empty();
    }
  }

  /** Returns the size of a file, or 0 if it has just been deleted. */
  private static long size(Path file) {
    try {
      return Files.size(file);
    } catch (IOException e) {
      return 0;
    }
  }

  private static double orNaN(OptionalLong bytes) {
    return bytes.isPresent() ? bytes.getAsLong() : Double.NaN;
  }
}

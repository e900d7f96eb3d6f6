package gotourl.outbound.page;

import gotourl.concurrent.Intervals;
import gotourl.io.AtomicFile;
import gotourl.link.service.SiteIcons.Icon;
import gotourl.outbound.Fingerprint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cache of site icons, with one file per host. An empty file means that the host has no icon, and
 * a file's modification time is the time of its fetch. It is thread-safe.
 */
final class IconFiles {

  /** The size limit of an icon. Few are larger than 15 kB. */
  static final int MAX_ICON_BYTES = 100 * 1024;

  private static final Duration ICON_LIFETIME = Duration.ofDays(30);
  private static final Duration MISS_LIFETIME = Duration.ofHours(6);

  /** A cached result, which should be fetched again unless it is fresh. */
  record Entry(Optional<Icon> icon, boolean isFresh) {
    static final Entry UNKNOWN = new Entry(Optional.empty(), false);
  }

  private final Path directory;
  private final int maxFiles;
  private final InstantSource clock;

  IconFiles(Path directory, int maxFiles, InstantSource clock) {
    this.directory = directory;
    this.maxFiles = maxFiles;
    this.clock = clock;
  }

  Entry read(String host) throws IOException {
    Path file = file(host);
    try (InputStream in = Files.newInputStream(file)) {
      Optional<Icon> icon = RasterImage.of(in.readNBytes(MAX_ICON_BYTES));
      Duration lifetime = icon.isPresent() ? ICON_LIFETIME : MISS_LIFETIME;
      Instant saved = Files.getLastModifiedTime(file).toInstant();
      return new Entry(icon, !Intervals.hasPassed(lifetime, saved, clock.instant()));
    } catch (NoSuchFileException none) {
      return Entry.UNKNOWN;
    }
  }

  synchronized void write(String host, Optional<Icon> icon) throws IOException {
    Files.createDirectories(directory);
    Path file = file(host);
    if (Files.notExists(file)) {
      evictIfFull();
    }
    AtomicFile.replace(file, icon.map(Icon::content).orElse(new byte[0]));
    Files.setLastModifiedTime(file, FileTime.from(clock.instant()));
  }

  /** Deletes the oldest tenth of a full cache, so that most writes need not compare file times. */
  private void evictIfFull() throws IOException {
    List<Path> files;
    try (Stream<Path> listed = Files.list(directory)) {
      files = listed.toList();
    }
    if (files.size() < maxFiles) {
      return;
    }
    List<Map.Entry<Path, FileTime>> byAge = new ArrayList<>();
    for (Path file : files) {
      byAge.add(Map.entry(file, Files.getLastModifiedTime(file)));
    }
    byAge.sort(Map.Entry.comparingByValue());
    for (var oldest : byAge.subList(0, files.size() - maxFiles * 9 / 10)) {
      Files.deleteIfExists(oldest.getKey());
    }
  }

  private Path file(String host) {
    return directory.resolve(Fingerprint.hex(host));
  }
}

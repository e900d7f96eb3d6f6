package gotourl.replica;

import gotourl.crypto.Sha256;
import gotourl.journal.Disk;
import gotourl.journal.DiskFiles;
import gotourl.journal.FileDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;

/**
 * Decides which of a replica's earlier states have expired. A state with a future date ages from
 * the day on which it was first seen. It cannot be deleted at once, because every state has a
 * future date if the clock is behind.
 */
record StateRetention(Path data, int keptDays, InstantSource trusted) {

  /** Returns the days whose states have expired. {@code today} is the date of the system clock. */
  Set<LocalDate> expired(ReplicaLocation location, NavigableSet<LocalDate> days, LocalDate today)
      throws IOException {
    LocalDate lastExpired = ReplicaHead.day(trusted.instant()).minusDays(keptDays);
    Set<LocalDate> expired = new HashSet<>(days.headSet(lastExpired, true));
    // The number is limited too, for a server that is restored before it ever trusts its clock.
    days.reversed().stream().skip(2L * keptDays).forEach(expired::add);

    // Each line of the file has a future date and the day on which it was first seen.
    Disk disk = FileDisk.openExisting(data.resolve(ReplicaMarker.DIRECTORY));
    String file = "future-" + Long.toHexString(Sha256.prefixOf(location.toString()));
    String saved = Objects.requireNonNullElse(DiskFiles.read(disk, file), "");
    StringBuilder lines = new StringBuilder();
    for (LocalDate day : days.tailSet(today, false)) {
      String line =
          saved
              .lines()
              .filter(each -> each.matches(day + " \\d{4}-\\d\\d-\\d\\d"))
              .findFirst()
              .orElse(day + " " + today);
      lines.append(line).append('\n');
      if (line.compareTo(day + " " + lastExpired) <= 0) {
        expired.add(day);
      }
    }
    if (!saved.contentEquals(lines)) {
      try {
        DiskFiles.write(disk, file, lines.toString());
      } catch (IOException e) {
        throw ReplicaMarker.unwritable(data, e);
      }
    }
    return expired;
  }
}

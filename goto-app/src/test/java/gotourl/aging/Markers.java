package gotourl.aging;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The unique texts that the workload puts into its data, and how long each must be kept. */
final class Markers {
  static final LocalDate NEVER = LocalDate.of(9999, 1, 1);

  private static final String PREFIX = "zqmark";
  private static final int LENGTH = PREFIX.length() + 6;

  /** The reason for which a marker is erased. */
  enum Rule {
    HISTORY_DAYS,
    HISTORY_VERSIONS,
    DELETED_LINK,
    PURGE,
    CLICK_DAYS,
    AUDIT_DAYS
  }

  static final class Marker {
    final String text;
    final LocalDate created;
    Rule rule = Rule.HISTORY_DAYS;

    /** The marker must be on disk before this day. */
    LocalDate keptUntil = NEVER;

    /** The marker must not be in the data directory after this day. */
    LocalDate erasedBy = NEVER;

    private Marker(String text, LocalDate created) {
      this.text = text;
      this.created = created;
    }

    void expire(Rule reason, LocalDate first, LocalDate last) {
      rule = reason;
      keptUntil = first;
      erasedBy = last;
    }

    @Override
    public String toString() {
      return "%s of %s (%s, to be erased from %s to %s)"
          .formatted(text, created, rule, keptUntil, erasedBy);
    }
  }

  private final List<Marker> all = new ArrayList<>();

  Marker create(LocalDate today) {
    all.add(new Marker(PREFIX + "%06d".formatted(all.size()), today));
    return all.getLast();
  }

  List<Marker> all() {
    return all;
  }

  static Set<String> findIn(byte[] bytes) {
    String text = new String(bytes, ISO_8859_1);
    Set<String> found = new HashSet<>();
    for (int at = text.indexOf(PREFIX); at >= 0; at = text.indexOf(PREFIX, at + 1)) {
      found.add(text.substring(at, Math.min(at + LENGTH, text.length())));
    }
    return found;
  }
}

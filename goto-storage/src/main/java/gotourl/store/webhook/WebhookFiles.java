package gotourl.store.webhook;

import gotourl.journal.Disk;
import gotourl.journal.DiskFiles;
import gotourl.journal.FileDisk;
import gotourl.webhook.WebhookStore;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the event log and the delivery state of a single server in one directory, which is created
 * on first use. The caller must hold the lock on the data directory.
 */
public final class WebhookFiles implements WebhookStore {
  /** The subdirectory of the data directory. Backups skip it. */
  public static final String DIRECTORY = "webhooks";

  private static final String OPEN = ".open";
  private static final String COMPLETE = ".events";
  private static final String STATE = ".json";
  private static final String INSTALLATION = "installation";
  private static final String INSTALLATION_TEXT =
      "Goto recognizes a copy of this directory by the identity of this file, and pauses the webhooks there.\n";

  /** A segment's ID is its sequence number and its creation time, both in hexadecimal. */
  private static final Pattern SEGMENT =
      Pattern.compile("([0-9a-f]{12}-[0-9a-f]{12})(\\.open|\\.events)");

  private static final Logger LOG = System.getLogger(WebhookFiles.class.getName());

  public interface DiskSource {
    Disk open() throws IOException;
  }

  private final DiskSource source;
  private final InstantSource clock;

  // Guarded by this, which is never held during a write or sync of a segment.
  private final NavigableMap<String, Segment> segments = new TreeMap<>();
  private @Nullable Disk disk;
  private @Nullable String installation;
  private long nextNumber;

  /** Keeps a segment's file from being renamed or deleted while it is being opened. */
  private final Object names = new Object();

  public WebhookFiles(DiskSource source, InstantSource clock) {
    this.source = source;
    this.clock = clock;
  }

  public static WebhookFiles in(Path dataDirectory) {
    return new WebhookFiles(
        () -> FileDisk.open(dataDirectory.resolve(DIRECTORY)), InstantSource.system());
  }

  private synchronized Disk disk() throws IOException {
    if (disk == null) {
      Disk opened = source.open();
      for (String name : opened.list()) {
        Matcher segment = SEGMENT.matcher(name);
        if (segment.matches()) {
          load(opened, segment.group(1), segment.group(2));
        }
      }
      disk = opened;
    }
    return disk;
  }

  private void load(Disk from, String id, String suffix) throws IOException {
    String[] parts = id.split("-", 2);
    nextNumber = Math.max(nextNumber, Long.parseLong(parts[0], 16) + 1);
    try (Disk.Reader file = from.open(id + suffix)) {
      Instant created = Instant.ofEpochMilli(Long.parseLong(parts[1], 16));
      segments.put(
          id,
          new Segment(
              id,
              created,
              file.size(),
              suffix.equals(OPEN) ? Segment.State.ABANDONED : Segment.State.COMPLETE));
    }
  }

  @Override
  public SegmentWriter createSegment() throws IOException {
    Disk directory = disk();
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    String id;
    synchronized (this) {
      id = "%012x-%012x".formatted(nextNumber++, now.toEpochMilli());
    }
    Writer writer = new Writer(id, directory.create(id + OPEN));
    synchronized (this) {
      segments.put(id, new Segment(id, now, 0, Segment.State.OPEN));
    }
    try {
      directory.sync();
    } catch (IOException e) {
      writer.abandon();
      throw e;
    }
    return writer;
  }

  private final class Writer implements SegmentWriter {
    private final String id;
    private final Disk.Appender file;
    private long end;

    Writer(String id, Disk.Appender file) {
      this.id = id;
      this.file = file;
    }

    @Override
    public void append(List<byte[]> records, boolean sync) throws IOException {
      ByteBuffer frames = EventFrames.encode(records);
      int length = frames.remaining();
      file.append(frames);
      if (sync) {
        file.sync();
      }
      end += length;
      update(id, end, Segment.State.OPEN);
    }

    @Override
    public void complete() throws IOException {
      file.sync();
      file.close();
      markRecovered(id);
    }

    @Override
    public void abandon() {
      try {
        file.close();
        if (end == 0) {
          deleteSegment(id); // A full disk would otherwise leave one file per attempt.
        }
      } catch (IOException e) {
        LOG.log(Level.WARNING, "cannot close the webhook events " + id + ": " + e);
      }
      update(id, end, Segment.State.ABANDONED);
    }
  }

  private synchronized void update(String id, long end, Segment.State state) {
    segments.computeIfPresent(id, (_, old) -> new Segment(id, old.created(), end, state));
  }

  private synchronized Optional<Segment> find(String id) throws IOException {
    var _ = disk();
    return Optional.ofNullable(segments.get(id));
  }

  private static String fileName(Segment segment) {
    return segment.id() + (segment.state() == Segment.State.COMPLETE ? COMPLETE : OPEN);
  }

  @Override
  public synchronized List<Segment> segments() throws IOException {
    var _ = disk();
    return List.copyOf(segments.values());
  }

  @Override
  public Chunk read(String id, long from, int maxBytes) throws IOException {
    Segment segment;
    Disk.Reader file;
    synchronized (names) {
      segment = find(id).orElse(null);
      if (segment == null || from >= segment.end()) {
        return new Chunk(List.of(), from);
      }
      file = disk().open(fileName(segment));
    }
    try (file) {
      return EventFrames.read(file, id, from, segment.end(), maxBytes);
    }
  }

  @Override
  public void markRecovered(String id) throws IOException {
    synchronized (names) {
      Segment segment = find(id).orElse(null);
      if (segment != null && segment.state() != Segment.State.COMPLETE) {
        // If a power failure undoes this, the segment is only recovered again.
        disk().rename(id + OPEN, id + COMPLETE);
        update(id, segment.end(), Segment.State.COMPLETE);
      }
    }
  }

  @Override
  public void deleteSegment(String id) throws IOException {
    synchronized (names) {
      Optional<Segment> segment = find(id);
      if (segment.isPresent()) {
        deleteIfExists(fileName(segment.get()));
        synchronized (this) {
          segments.remove(id);
        }
      }
    }
  }

  @Override
  public List<String> stateNames() throws IOException {
    return disk().list().stream()
        .filter(name -> name.endsWith(STATE))
        .map(name -> name.substring(0, name.length() - STATE.length()))
        .toList();
  }

  @Override
  public Optional<String> loadState(String name) throws IOException {
    return Optional.ofNullable(DiskFiles.read(disk(), name + STATE));
  }

  @Override
  public void saveState(String name, String text) throws IOException {
    DiskFiles.write(disk(), name + STATE, text);
  }

  @Override
  public void deleteState(String name) throws IOException {
    deleteIfExists(name + STATE);
  }

  private void deleteIfExists(String name) throws IOException {
    if (disk().list().contains(name)) {
      disk().delete(name);
    }
  }

  @Override
  public boolean tryLead() {
    return true;
  }

  /** Returns the identity of a marker file, which no copy of that file has. */
  @Override
  public synchronized String installation() throws IOException {
    if (installation == null) {
      if (!disk().list().contains(INSTALLATION)) {
        DiskFiles.write(disk(), INSTALLATION, INSTALLATION_TEXT);
      }
      installation = disk().identity(INSTALLATION);
    }
    return installation;
  }

  @Override
  public void close() {}
}

package gotourl.outbound.check;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.io.AtomicFile;
import gotourl.link.BrokenLinks.Broken;
import gotourl.link.BrokenLinks.Reason;
import gotourl.link.LinkCheckStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the state of the link checks in two text files, for a server with the embedded store. The
 * format is described in docs/internals/journal.md. Invalid lines are skipped, because later checks
 * recreate them.
 */
public final class LinkCheckFiles implements LinkCheckStore {

  private static final Logger LOG = System.getLogger(LinkCheckFiles.class.getName());

  static final String FAILURES = "link-failures";
  static final String PROGRESS = "link-progress";

  /** The size limit of a file. Even a full table is much smaller. */
  private static final int MAX_BYTES = MAX_FAILURES * 256;

  private final Path directory;

  /** The content of the failures file by link number, or null until it has been read. */
  private @Nullable Map<Long, FailingLink> failures;

  public LinkCheckFiles(Path directory) {
    this.directory = directory;
  }

  @Override
  public boolean tryLead() {
    return true;
  }

  @Override
  public List<FailingLink> failures() {
    if (failures == null) {
      failures = byNumber(read(FAILURES, LinkCheckFiles::parseFailure));
    }
    return failures.values().stream().limit(MAX_FAILURES).toList();
  }

  @Override
  public void update(Collection<FailingLink> changed, Set<Long> removed) {
    Map<Long, FailingLink> next = byNumber(failures());
    next.keySet().removeAll(removed);
    for (FailingLink failure : changed) {
      FailingLink old = next.get(failure.number());
      next.put(failure.number(), failure.withDismissal(old == null ? "" : old.dismissal()));
    }
    save(next);
  }

  @Override
  public void saveDismissal(long number, String dismissal) {
    Map<Long, FailingLink> next = byNumber(failures());
    next.computeIfPresent(number, (_, failure) -> failure.withDismissal(dismissal));
    save(next);
  }

  private void save(Map<Long, FailingLink> next) {
    write(
        FAILURES, next.values().stream().map(LinkCheckFiles::format).collect(Collectors.joining()));
    failures = next;
  }

  @Override
  public Progress progress() {
    return read(PROGRESS, LinkCheckFiles::parseProgress).stream()
        .findFirst()
        .orElse(Progress.START);
  }

  @Override
  public void saveProgress(Progress progress) {
    write(PROGRESS, line(progress.roundStarted(), progress.next(), progress.reachable()));
  }

  private static Map<Long, FailingLink> byNumber(Collection<FailingLink> failures) {
    Map<Long, FailingLink> byNumber = new HashMap<>();
    failures.forEach(failure -> byNumber.put(failure.number(), failure));
    return byNumber;
  }

  private static String format(FailingLink failure) {
    Broken details = failure.details();
    return line(
        failure.number(),
        failure.targetHash(),
        failure.count(),
        details.since(),
        details.checkedAt(),
        details.reason().label(),
        details.status(),
        failure.dismissal());
  }

  private static String line(Object... fields) {
    return Stream.of(fields).map(String::valueOf).collect(Collectors.joining(" ", "", "\n"));
  }

  private static FailingLink parseFailure(String[] fields) {
    return new FailingLink(
        parseNumber(fields[0]),
        Long.parseLong(fields[1]),
        Integer.parseInt(fields[2]),
        new Broken(
            Instant.parse(fields[3]),
            Instant.parse(fields[4]),
            Reason.ofLabel(fields[5]).orElseThrow(IllegalArgumentException::new),
            Integer.parseInt(fields[6])),
        fields.length > 7 ? fields[7] : "");
  }

  private static Progress parseProgress(String[] fields) {
    return new Progress(
        Instant.parse(fields[0]), parseNumber(fields[1]), Long.parseLong(fields[2]));
  }

  private static long parseNumber(String text) {
    long number = Long.parseLong(text);
    if (number < 0) {
      throw new IllegalArgumentException("a link number must not be negative: " + number);
    }
    return number;
  }

  private <T> List<T> read(String name, Function<String[], T> parser) {
    Path file = directory.resolve(name);
    List<String> lines;
    try (InputStream in = Files.newInputStream(file)) {
      lines = new String(in.readNBytes(MAX_BYTES), US_ASCII).lines().toList();
    } catch (NoSuchFileException none) {
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<T> parsed = new ArrayList<>();
    for (String line : lines) {
      try {
        parsed.add(parser.apply(line.split(" ", -1)));
      } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeParseException e) {
        LOG.log(Level.DEBUG, "invalid line in " + file + ": " + e.getMessage());
      }
    }
    if (parsed.size() < lines.size()) {
      LOG.log(Level.WARNING, file + " is damaged, so some links will be checked again");
    }
    return List.copyOf(parsed);
  }

  private void write(String name, String text) {
    try {
      Files.createDirectories(directory);
      AtomicFile.replace(directory.resolve(name), text.getBytes(US_ASCII));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {}
}

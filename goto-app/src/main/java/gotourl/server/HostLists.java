package gotourl.server;

import gotourl.console.CommandException;
import gotourl.io.ReloadStatus;
import gotourl.link.url.HostListReader;
import gotourl.link.url.HostListReader.Faulty;
import gotourl.link.url.HostSet;
import gotourl.link.url.UrlPolicy;
import gotourl.server.WatchedFile.InvalidLineException;
import gotourl.text.Plural;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Loads the lists of target hosts, and reloads them when they change. */
public final class HostLists implements AutoCloseable {

  /** The maximum file size, which is enough for the longest allowed list. */
  private static final long MAX_FILE_BYTES = 48L << 20;

  private static final String BLOCKLIST = "blocklist";

  /** The configured files, by the name of their setting. */
  private final Map<String, WatchedFile> files = new LinkedHashMap<>();

  /** Fails while most lines of the active blocklist are invalid. */
  private final ReloadStatus blocklistLines =
      new ReloadStatus(System.getLogger(HostLists.class.getName()));

  private interface Use {

    /** Applies a list and returns a summary for the log. */
    String apply(HostSet hosts) throws InvalidLineException;
  }

  private HostLists() {}

  /** Applies the lists to the policy. A list that is rejected is a startup error. */
  static HostLists open(Optional<Path> blocklist, Optional<Path> allowlist, UrlPolicy policy)
      throws CommandException {
    HostLists lists = new HostLists();
    lists.add(BLOCKLIST, blocklist, hosts -> block(hosts, policy));
    lists.add("allowlist", allowlist, hosts -> allow(hosts, policy));
    return lists;
  }

  /** Adds the list of hosts that link checks skip. */
  void addCheckExemptions(Optional<Path> file, Consumer<HostSet> checks) throws CommandException {
    add(
        "check-exempt",
        file,
        hosts -> {
          checks.accept(hosts);
          return "links to " + Plural.of(hosts.size(), "host") + " are not checked";
        });
  }

  private void add(String name, Optional<Path> file, Use use) throws CommandException {
    if (file.isPresent()) {
      Path path = file.get();
      files.put(
          name, WatchedFile.open(path, MAX_FILE_BYTES, in -> use.apply(read(name, path, in))));
    }
  }

  /**
   * Reads a list. Only the blocklist skips invalid lines, because the other lists would then stop
   * or check links that the operator meant to spare. A reload rejects a file in which every line is
   * invalid, such as an error page.
   */
  private HostSet read(String name, Path path, InputStream in)
      throws IOException, InvalidLineException {
    return switch (HostListReader.read(in, name.equals(BLOCKLIST))) {
      case HostListReader.Read(HostSet hosts, List<Faulty> invalid, int count) -> {
        boolean isReload = files.containsKey(name);
        if (isReload && hosts.isEmpty() && count > 0) {
          throw new InvalidLineException(invalid.getFirst().line(), invalid.getFirst().reason());
        }
        WatchedFile.warn(
            path,
            invalid.stream().map(each -> "line " + each.line() + ": " + each.reason()).toList(),
            count);
        if (name.equals(BLOCKLIST)) {
          reportInvalidLines(path, count, hosts.size());
        }
        yield hosts;
      }
      case Faulty(int line, String reason) -> throw new InvalidLineException(line, reason);
    };
  }

  private void reportInvalidLines(Path path, int invalid, int hosts) {
    if (invalid > hosts) {
      blocklistLines.failed(
          "%s: most lines are invalid, so the blocklist has only %s; check that the file is a list of hosts"
              .formatted(path, Plural.of(hosts, "host")));
    } else if (blocklistLines.failure().isPresent()) {
      blocklistLines.succeeded(path + " is a list of hosts again");
    }
  }

  private static String block(HostSet hosts, UrlPolicy policy) {
    policy.block(hosts);
    return "links to " + Plural.of(hosts.size(), "host") + " are blocked";
  }

  private static String allow(HostSet hosts, UrlPolicy policy) throws InvalidLineException {
    if (hosts.isEmpty()) {
      throw new InvalidLineException(
          1, "The allowlist is empty, so no link would work. Add at least one host.");
    }
    policy.allowOnly(hosts);
    return "only links to the allowlist's hosts work (%d in total)".formatted(hosts.size());
  }

  void watch() {
    files.forEach((name, file) -> file.watch("goto-" + name));
  }

  /** Reloads each file that has changed and is no longer being written. */
  void poll() {
    files.values().forEach(WatchedFile::poll);
  }

  Stream<ReloadStatus> reloads() {
    return Stream.concat(
        files.values().stream().map(WatchedFile::reloads),
        files.containsKey(BLOCKLIST) ? Stream.of(blocklistLines) : Stream.empty());
  }

  List<ReloadOnSignal.Part> reloadable() {
    return files.entrySet().stream()
        .map(file -> new ReloadOnSignal.Part("the " + file.getKey(), file.getValue()::reload))
        .toList();
  }

  @Override
  public void close() {
    files.values().forEach(WatchedFile::close);
  }
}

package gotourl.server;

import gotourl.console.CommandException;
import gotourl.link.url.HostListReader;
import gotourl.link.url.HostSet;
import gotourl.link.url.UrlPolicy;
import gotourl.server.WatchedFile.InvalidLineException;
import gotourl.text.Plural;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Loads the lists of target hosts, and reloads them when they change. */
public final class HostLists implements AutoCloseable {

  private static final Logger LOG = System.getLogger(HostLists.class.getName());

  /** The maximum file size, which is enough for the longest allowed list. */
  private static final long MAX_FILE_BYTES = 48L << 20;

  /** The configured files, by the name of their setting. */
  private final Map<String, WatchedFile> files = new LinkedHashMap<>();

  private HostLists() {}

  /** Applies the lists to the policy. An invalid file is a startup error. */
  static HostLists open(Optional<Path> blocklist, Optional<Path> allowlist, UrlPolicy policy)
      throws CommandException {
    HostLists lists = new HostLists();
    lists.add("blocklist", blocklist, in -> block(read(in), policy));
    lists.add("allowlist", allowlist, in -> allow(read(in), policy));
    return lists;
  }

  /** Adds the list of hosts that link checks skip. */
  void addCheckExemptions(Optional<Path> file, Consumer<HostSet> checks) throws CommandException {
    add(
        "check-exempt",
        file,
        in -> {
          HostSet hosts = read(in);
          checks.accept(hosts);
          return "links to " + Plural.of(hosts.size(), "host") + " are not checked";
        });
  }

  private void add(String name, Optional<Path> file, WatchedFile.Content content)
      throws CommandException {
    if (file.isPresent()) {
      files.put(name, WatchedFile.open(file.get(), MAX_FILE_BYTES, content));
    }
  }

  private static HostSet read(BufferedReader in) throws IOException, InvalidLineException {
    return switch (HostListReader.read(in)) {
      case HostListReader.Read(HostSet hosts, var invalid, int count) -> {
        invalid.ifPresent(first ->
            LOG.log(
                Level.WARNING,
                "a list of hosts has %s; the first is in line %d: %s"
                    .formatted(Plural.of(count, "invalid name"), first.line(), first.reason())));
        yield hosts;
      }
      case HostListReader.Faulty(int line, String reason) ->
          throw new InvalidLineException(line, reason);
    };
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

  HostLists watch() {
    files.forEach((name, file) -> file.watch("goto-" + name));
    return this;
  }

  /** Reloads each file that has changed and is no longer being written. */
  void poll() {
    files.values().forEach(WatchedFile::poll);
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

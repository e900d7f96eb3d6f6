package gotourl.server;

import gotourl.console.CommandException;
import gotourl.link.url.HostListReader;
import gotourl.link.url.HostSet;
import gotourl.link.url.UrlPolicy;
import gotourl.server.WatchedFile.InvalidLineException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;

/** Reloads the blocklist of target hosts whenever its file changes. */
public final class BlockList implements AutoCloseable {

  /** The maximum file size, which is enough for the longest allowed list. */
  private static final long MAX_FILE_BYTES = 48L << 20;

  private final WatchedFile file;

  private BlockList(WatchedFile file) {
    this.file = file;
  }

  /** Loads the list at startup. An invalid file is a startup error. */
  static BlockList open(Path file, UrlPolicy policy) throws CommandException {
    return new BlockList(WatchedFile.open(file, MAX_FILE_BYTES, in -> block(in, policy)));
  }

  private static String block(BufferedReader in, UrlPolicy policy)
      throws IOException, InvalidLineException {
    return switch (HostListReader.read(in)) {
      case HostListReader.Read(HostSet hosts) -> {
        policy.block(hosts);
        yield "links to " + hosts.size() + " hosts are blocked";
      }
      case HostListReader.Faulty(int line, String reason) ->
          throw new InvalidLineException(line, reason);
    };
  }

  BlockList watch() {
    file.watch("goto-blocklist");
    return this;
  }

  /** Reloads the file if it has changed and is no longer being written. */
  void poll() {
    file.poll();
  }

  void reload() {
    file.reload();
  }

  @Override
  public void close() {
    file.close();
  }
}

package gotourl.cli.output;

import gotourl.console.CommandException;
import gotourl.console.OperatingSystemUser;
import gotourl.console.Terminal;
import gotourl.console.Terminal.OutputException;
import gotourl.io.AtomicFile;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * An output file that appears under its name only when it is complete. Only its owner can read it,
 * because it may contain secrets. Pipes and devices are written directly.
 */
public final class OutputFile implements Closeable {

  public static final String STANDARD_OUTPUT = "-";
  private static final int BUFFER_BYTES = 1 << 16;

  private final Path path;

  /** The file, pipe or device; {@code null} for standard output. */
  private final @Nullable Closeable destination;

  private final OutputStream out;
  private boolean hasReplaced;

  private OutputFile(String name, @Nullable Closeable destination, OutputStream out) {
    this.path = Path.of(name);
    this.destination = destination;
    this.out = out;
  }

  public static OutputFile of(String name, Terminal terminal) throws IOException, CommandException {
    if (name.equals(STANDARD_OUTPUT)) {
      return new OutputFile(name, null, new BufferedOutputStream(terminal.stream(), BUFFER_BYTES));
    }
    try {
      Path file = Path.of(name);
      if (isPipeOrDevice(file)) {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        return new OutputFile(name, channel, stream(name, channel));
      }
      AtomicFile pending = new AtomicFile(file, ".part");
      return new OutputFile(name, pending, stream(name, pending.channel()));
    } catch (InvalidPathException e) {
      throw new CommandException(name + " is not a valid path: " + e.getReason(), e);
    }
  }

  /**
   * Returns whether the file is a pipe or device that is owned by the current user or root. The
   * owner is checked because another user could plant a pipe to read the output.
   */
  private static boolean isPipeOrDevice(Path file) throws IOException {
    return Files.exists(file)
        && !Files.isRegularFile(file)
        && !Files.isDirectory(file)
        && (OperatingSystemUser.isOwnerOf(file) || Files.getAttribute(file, "unix:uid").equals(0));
  }

  private static OutputStream stream(String name, FileChannel channel) throws IOException {
    OutputStream plain =
        new BufferedOutputStream(
            new ReportingStream(name, Channels.newOutputStream(channel)), BUFFER_BYTES);
    return name.toLowerCase(Locale.ROOT).endsWith(".gz")
        ? new GZIPOutputStream(plain, BUFFER_BYTES)
        : plain;
  }

  public OutputStream stream() {
    return out;
  }

  /** Syncs the file and gives it its final name. */
  public void finish() throws IOException {
    if (out instanceof GZIPOutputStream packed) {
      packed.finish();
    }
    out.flush();
    if (destination instanceof AtomicFile file) {
      file.channel().force(true);
      hasReplaced = Files.exists(path);
      file.commit();
    }
  }

  public boolean hasReplaced() {
    return hasReplaced;
  }

  @Override
  public void close() throws IOException {
    if (destination != null) {
      destination.close();
    }
  }

  /**
   * Throws {@link OutputException} on a write error, so that a full disk is not reported as a read
   * error.
   */
  private static final class ReportingStream extends FilterOutputStream {
    private final String name;

    ReportingStream(String name, OutputStream out) {
      super(out);
      this.name = name;
    }

    @Override
    public void write(int octet) {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      try {
        out.write(bytes, from, length);
      } catch (IOException e) {
        throw new OutputException("cannot write " + name + ": " + e.getMessage(), e);
      }
    }
  }
}

package gotourl.console;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The process's standard output. Unlike a plain {@link PrintStream}, it records why a write failed.
 */
final class StandardOutput extends PrintStream {

  /** On Linux, a symbolic link whose target shows the file type, such as {@code pipe:[4711]}. */
  private static final Path DESCRIPTOR = Path.of("/proc/self/fd/1");

  private final Recorder recorder;
  private final BooleanSupplier isPipe;

  StandardOutput(Recorder recorder, Charset charset, BooleanSupplier isPipe) {
    super(recorder, true, charset);
    this.recorder = recorder;
    this.isPipe = isPipe;
  }

  static StandardOutput ofProcess() {
    return new StandardOutput(
        new Recorder(new FileOutputStream(FileDescriptor.out)),
        System.out.charset(),
        StandardOutput::isProcessPiped);
  }

  /** Returns the exception from the first failed write, if any. */
  Optional<IOException> failure() {
    return Optional.ofNullable(recorder.failure);
  }

  /**
   * Returns whether the reader closed the pipe, as {@code head} does. The system's error message
   * may be localized, so any failed write to a pipe is treated as a closed pipe.
   */
  boolean isReaderGone() {
    return failure().isPresent()
        && (String.valueOf(failure().get().getMessage())
                .toLowerCase(Locale.ROOT)
                .contains("broken pipe")
            || isPipe.getAsBoolean());
  }

  private static boolean isProcessPiped() {
    try {
      return Files.readSymbolicLink(DESCRIPTOR).toString().startsWith("pipe:");
    } catch (IOException | UnsupportedOperationException notLinux) {
      return false;
    }
  }

  static final class Recorder extends FilterOutputStream {
    private volatile @Nullable IOException failure;

    Recorder(OutputStream out) {
      super(out);
    }

    @Override
    public void write(int octet) throws IOException {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      try {
        out.write(bytes, from, length);
      } catch (IOException e) {
        if (failure == null) {
          failure = e;
        }
        throw e;
      }
    }
  }
}

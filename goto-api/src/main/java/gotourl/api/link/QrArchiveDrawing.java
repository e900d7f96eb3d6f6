package gotourl.api.link;

import gotourl.api.endpoint.QueryPool;
import gotourl.api.link.QrParameter.Options;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.memory.SpooledOutput;
import gotourl.qr.ImageFormat;
import gotourl.qr.QrArchive;
import gotourl.qr.QrArchive.Entry;
import gotourl.qr.QrLogo;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Draws one archive in short turns, between which other archives use the thread. A turn writes into
 * a buffer, so it never waits for a client. Not thread-safe.
 */
final class QrArchiveDrawing implements AutoCloseable {

  /**
   * The time after which a turn starts no further image. With one image per turn, an archive of
   * small images would take as long as an archive of the largest ones beside it.
   */
  private static final Duration TURN = Duration.ofMillis(250);

  /** Passes the archive's bytes to the buffer of the current turn. */
  private static final class Output extends FilterOutputStream {

    Output() {
      super(OutputStream.nullOutputStream());
    }

    void switchTo(OutputStream part) {
      out = part;
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      out.write(bytes, from, length);
    }

    @Override
    public void close() {} // The last buffer has yet to be read.
  }

  private final Output output = new Output();
  private final QrArchive archive;
  private final List<Entry> entries;
  private final ImageFormat format;
  private final Options options;
  private final byte @Nullable [] logoFile;
  private final Semaphore keptLogos;
  private @Nullable QrLogo keptLogo;
  private int drawn;

  QrArchiveDrawing(
      List<Entry> entries,
      ImageFormat format,
      boolean hasTitles,
      Options options,
      byte @Nullable [] logoFile,
      Semaphore keptLogos) {
    this.archive = new QrArchive(entries, format, hasTitles, output);
    this.entries = entries;
    this.format = format;
    this.options = options;
    this.logoFile = logoFile;
    this.keptLogos = keptLogos;
  }

  boolean isComplete() {
    return drawn == entries.size();
  }

  /** Waits for a thread, and writes the next part of the archive, with at least one image. */
  void takeTurn(QueryPool pool, ApiRequest call, SpooledOutput part) throws ApiException {
    output.switchTo(part);
    var _ =
        pool.query(
            call,
            budget -> {
              long start = System.nanoTime();
              QrLogo logo = logo();
              if (drawn == 0) {
                // This fails if the size is too small for any link.
                var _ = options.draw(longestUrl(), logo, format);
              }
              do {
                budget.checkCancelled();
                Entry entry = entries.get(drawn++);
                archive.add(entry, options.draw(entry.shortUrl(), logo, format));
              } while (!isComplete()
                  && System.nanoTime() - start < TURN.toNanos()
                  && mayGrow(part, pool));
              if (isComplete()) {
                archive.finish();
              }
              return true;
            });
  }

  /** A full buffer needs a temporary file, which only pays off if the next turn is far away. */
  private static boolean mayGrow(SpooledOutput part, QueryPool pool) {
    return part.size() < SpooledOutput.MAX_MEMORY_BYTES / 2
        || (pool.hasWaiting() && part.hasRoom());
  }

  private String longestUrl() {
    return entries.stream()
        .map(Entry::shortUrl)
        .max(Comparator.comparingInt(String::length))
        .orElseThrow();
  }

  private @Nullable QrLogo logo() throws ApiException {
    if (logoFile == null || keptLogo != null) {
      return keptLogo;
    }
    QrLogo logo = QrCodeResource.decodeLogo(logoFile);
    if (keptLogos.tryAcquire()) {
      keptLogo = logo;
    }
    return logo;
  }

  @Override
  public void close() {
    if (keptLogo != null) {
      keptLogo = null;
      keptLogos.release();
    }
  }
}

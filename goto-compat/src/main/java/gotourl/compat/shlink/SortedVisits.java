package gotourl.compat.shlink;

import gotourl.api.message.ApiException;
import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.io.TemporaryFile;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/** Copies visits to a temporary file, and lists them from there, newest first. */
final class SortedVisits {
  private static final int BATCH = 256;

  /** Enough to read most visits with one system call. */
  private static final int READ_BUFFER_BYTES = 128;

  private SortedVisits() {}

  /** Lists the visits that follow a cursor. */
  static Listing sort(ShlinkCall call, ClickFilter filter, ClickCursor after) throws ApiException {
    ClickStore clicks = call.services().clicks().clicks();
    return call.computeSlowly(budget -> {
      TemporaryFile visits = new TemporaryFile("goto-sort");
      try (NumberSorter sorter = new NumberSorter(true, NumberSorter.RUN_BYTES)) {
        AtomicInteger atCursor = new AtomicInteger();
        AtomicLong offset = new AtomicLong();
        clicks.forEach(
            filter,
            click -> {
              budget.checkCancelled();
              long second = click.time().getEpochSecond();
              boolean isAtCursor = second == after.second() && click.link() == after.link();
              int index = isAtCursor ? atCursor.getAndIncrement() : 0;
              if (new ClickCursor(second, click.link(), index).compareTo(after) < 0) {
                sorter.add(NumberSorter.entry(SortField.key(second, click.link()), offset.get()));
                offset.addAndGet(write(click, visits.out()));
              }
            });
        long _ = visits.flush();
        return listing(sorter.finish(), visits);
      } catch (IOException | RuntimeException e) {
        visits.close();
        throw e;
      }
    });
  }

  private static Listing listing(SortedNumbers offsets, TemporaryFile visits) {
    Listing.Position first =
        offsets.position(
            0,
            BATCH,
            (some, services) ->
                VisitJson.of(
                    LongStream.of(some).mapToObj(offset -> read(visits, offset)).toList(),
                    services));
    return new Listing(
        offsets.size(),
        first,
        true,
        () -> {
          try (visits) {
            offsets.close();
          }
        });
  }

  /** Writes the properties that {@link VisitJson} shows, and returns their size in bytes. */
  private static int write(Click click, OutputStream file) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(READ_BUFFER_BYTES);
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeLong(click.link());
    out.writeLong(click.time().getEpochSecond());
    out.writeBoolean(click.isBot());
    for (String text :
        List.of(
            click.referrer(),
            click.referrerPage(),
            click.country(),
            click.region(),
            click.city(),
            click.browser(),
            click.system(),
            click.device(),
            click.path())) {
      out.writeUTF(text);
    }
    bytes.writeTo(file);
    return bytes.size();
  }

  private static Click read(TemporaryFile visits, long offset) {
    try {
      DataInputStream in = visits.read(offset, READ_BUFFER_BYTES);
      return Click.at(in.readLong(), Instant.ofEpochSecond(in.readLong()))
          .isBot(in.readBoolean())
          .referrer(in.readUTF())
          .referrerPage(in.readUTF())
          .country(in.readUTF())
          .region(in.readUTF())
          .city(in.readUTF())
          .browser(in.readUTF())
          .system(in.readUTF())
          .device(in.readUTF())
          .path(in.readUTF())
          .build();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read a temporary file", e);
    }
  }
}

package gotourl.api.link;

import static gotourl.concurrent.Blocking.await;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.JsonBody;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.api.message.StreamingApiRequest;
import gotourl.api.message.StreamingApiRequest.CallAbortedException;
import gotourl.concurrent.BatchRunner;
import gotourl.concurrent.BatchRunner.Keys;
import gotourl.concurrent.Blocking;
import gotourl.concurrent.Retry;
import gotourl.link.Edited;
import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.Removal;
import gotourl.link.ShortUrls;
import gotourl.link.UnreachableException;
import gotourl.link.Warning;
import gotourl.link.code.LinkKey;
import gotourl.memory.SpooledOutput;
import gotourl.text.Plural;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Processes a bulk request. Each row is a JSON object and gets a result, in the same order, after
 * it is saved. A row waits if the save queue is full. Rows fail independently, and there is no
 * rollback. Results are sent while rows arrive if {@link FullDuplex} allows it, and otherwise after
 * the last row. If the caller loses access, no further row is started, and the last result has
 * status 401.
 */
final class BulkCall {

  /**
   * The maximum number of rows waiting to be saved. It is large enough to keep the save loop busy,
   * and small enough that several concurrent bulk requests do not fill the save queue.
   */
  static final int MAX_PENDING = 2_048;

  /** The memory limit for rows waiting to be saved, enough for about MAX_PENDING typical rows. */
  private static final int MAX_PENDING_BYTES = 1 << 20;

  /** The retries of a row with a {@link Provisional} result. They take about ten seconds. */
  private static final Retry RETRY = new Retry(500, Thread::sleep);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(20);

  private static final String NO_ROOM =
      "The server has no space left to buffer results. Send this row and the remaining "
          + "rows again.";

  interface RowOperation {

    /** Validates one row, and returns its work. Its keys may depend on the earlier rows. */
    Work prepare(Map<String, @Nullable Object> row, FieldErrors faults, BatchRunner earlier)
        throws ApiException;

    /** Returns how many rows start together. */
    default int groupRows() {
      return 1;
    }
  }

  /**
   * The work of one row.
   *
   * @param keys the codes and external IDs that it touches. It waits for the earlier rows that
   *     touch one of them.
   * @param maxConcurrent how many rows may be in progress when it starts, including itself
   * @param storedBytes the heap for the stored links that it loads and saves
   */
  record Work(Keys keys, int maxConcurrent, int storedBytes, Attempt<?> attempt) {

    Work(
        Keys keys, int maxConcurrent, int storedBytes, Supplier<CompletionStage<RowResult>> start) {
      this(keys, maxConcurrent, storedBytes, new Attempt<RowResult>(start, Function.identity()));
    }
  }

  /** Starts a row, and turns its outcome into a result on the request's thread. */
  record Attempt<O>(
      Supplier<? extends CompletionStage<? extends O>> start, Function<O, RowResult> result) {}

  /** The result of a row. It must not retain a link, which can be far larger than the row. */
  interface RowResult {

    void write(long number, RowResultWriter results) throws IOException;

    static RowResult problem(ApiResponse response) {
      return (number, results) -> results.problem(number, response);
    }

    /** Returns this result, which is only final if the outcome is not a full save queue. */
    default RowResult unlessQueueFull(Object outcome) {
      return outcome instanceof Unsaved unsaved && unsaved.cause() == Unsaved.Cause.QUEUE_FULL
          ? provisional()
          : this;
    }

    /** Returns this result, which is only final if the row cannot be tried again. */
    default RowResult provisional() {
      return new Provisional(this);
    }

    static RowResult link(int status, LinkKey key, ShortUrls urls, List<Warning> warnings) {
      return (number, results) ->
          results.done(number, status, key.code(), urls.shortUrl(key), warnings);
    }

    /** Returns a success without a short URL, for a deleted or inaccessible link or a dry run. */
    static RowResult done(int status, LinkKey key, List<Warning> warnings) {
      return (number, results) -> results.done(number, status, key.code(), null, warnings);
    }
  }

  private record Provisional(RowResult refusal) implements RowResult {

    @Override
    public void write(long number, RowResultWriter results) throws IOException {
      refusal.write(number, results);
    }
  }

  interface BlockingRow {
    RowResult get() throws ApiException;
  }

  /** Fails only the row whose link cannot be read, so that the other rows still get results. */
  static Supplier<CompletionStage<RowResult>> onThread(BlockingRow change) {
    return () ->
        Blocking.start(() -> {
          try {
            return change.get();
          } catch (ApiException refused) {
            return RowResult.problem(refused.response());
          } catch (UnreachableException e) {
            return RowResult.problem(StoreFailures.unreachable(e));
          }
        });
  }

  /** A row has no idempotency key, so this tries to settle a write whose outcome is unknown. */
  static Edited settled(Edited outcome) {
    return outcome instanceof Unsaved unsaved
        ? await(unsaved.<Edited>settle(Saved::new, still -> still))
        : outcome;
  }

  static Removal settled(Removal outcome) {
    return outcome instanceof Unsaved unsaved
        ? await(unsaved.<Removal>settle(Deleted::new, still -> still))
        : outcome;
  }

  private record Finished(long number, RowResult result) {}

  private final class PendingRow<O> implements BatchRunner.Row<O> {
    private final long number = rows.number();
    private final Attempt<O> attempt;

    PendingRow(Attempt<O> attempt) {
      this.attempt = attempt;
    }

    @Override
    public CompletionStage<? extends O> start() {
      return attempt.start.get();
    }

    @Override
    public @Nullable Duration retryDelay(O outcome) {
      return attempt.result.apply(outcome) instanceof Provisional && !call.isAccessLost()
          ? RETRY_PAUSE
          : null;
    }

    @Override
    public void finish(O outcome) {
      finished.add(new Finished(number, attempt.result.apply(outcome)));
    }
  }

  private final StreamingApiRequest call;
  private final NdjsonReader rows;
  private final RowOperation work;
  private final RowResultWriter results;
  private final BooleanSupplier hasRoom;
  private final BatchRunner pending;
  private final Queue<Finished> finished = new ArrayDeque<>();

  private BulkCall(
      StreamingApiRequest call,
      InputStream lines,
      RowOperation work,
      RowResultWriter results,
      BooleanSupplier hasRoom) {
    this.call = call;
    this.rows = new NdjsonReader(lines);
    this.work = work;
    this.pending =
        new BatchRunner(MAX_PENDING, MAX_PENDING_BYTES)
            .retrying(RETRY)
            .inGroups(work.groupRows(), () -> {});
    this.results = results;
    this.hasRoom = hasRoom;
  }

  /**
   * Processes the whole request. The results of a JSON array are an array too. They are sent after
   * the last row, because clients that send arrays usually do not read while they write.
   */
  static void run(StreamingApiRequest call, List<String> types, RowOperation work)
      throws ApiException, IOException {
    ContentTypes.requireReadable(call, types);
    boolean isArray = ContentTypes.isOf(call.header("Content-Type"), ApiResponse.JSON);
    InputStream lines = isArray ? openArray(call) : call.in();
    if (!isArray && FullDuplex.isSafe(call)) {
      try (OutputStream out = call.begin(head(false))) {
        new BulkCall(call, lines, work, new RowResultWriter(out, false), () -> true).all();
      }
      return;
    }
    respondAfterLastRow(call, lines, isArray, work);
  }

  /**
   * Processes a JSON array of limited length. It is read completely before its first row starts, so
   * an array that is too long, malformed or cut off changes nothing.
   */
  static void runArray(StreamingApiRequest call, int maxRows, RowOperation work)
      throws ApiException, IOException {
    ContentTypes.requireReadable(call, ContentTypes.JSON);
    try (SpooledOutput lines = new SpooledOutput()) {
      try {
        copyRows(openArray(call), lines, maxRows);
      } catch (CallAbortedException cut) {
        throw new ApiException(Problem.rejected(cut.status(), cut.message()));
      }
      respondAfterLastRow(call, lines.read(), true, work);
    }
  }

  private static void copyRows(InputStream lines, SpooledOutput copy, int maxRows)
      throws ApiException, IOException {
    byte[] part = new byte[8_192];
    int rows = 0;
    for (int count = lines.read(part); count >= 0; count = lines.read(part)) {
      for (int i = 0; i < count; i++) {
        rows += part[i] == '\n' ? 1 : 0;
      }
      copy.write(part, 0, count);
      if (rows > maxRows || copy.size() > maxRows * (NdjsonReader.MAX_ROW_BYTES + 1L)) {
        throw new ApiException(
            Problem.TOO_LARGE,
            "The array exceeds the limit of %s of up to 64 KiB each. Nothing was saved. Split it into several requests."
                .formatted(Plural.of(maxRows, "row")));
      }
      if (!copy.hasRoom()) {
        throw new CallAbortedException(
            503, "The server has no space left to buffer the request. Nothing was saved.");
      }
    }
  }

  private static void respondAfterLastRow(
      StreamingApiRequest call, InputStream lines, boolean isArray, RowOperation work)
      throws IOException {
    try (SpooledOutput held = new SpooledOutput()) {
      new BulkCall(call, lines, work, new RowResultWriter(held, isArray), held::hasRoom).all();
      skipRest(call.in());
      try (OutputStream out = call.begin(head(isArray))) {
        held.writeTo(out);
      }
    }
  }

  private static ApiResponse head(boolean isArray) {
    return ApiResponse.streamed(200, isArray ? ApiResponse.JSON : ContentTypes.NDJSON);
  }

  private static InputStream openArray(StreamingApiRequest call) throws ApiException, IOException {
    try {
      return JsonArrayLines.open(call.in());
    } catch (CallAbortedException cut) {
      throw new ApiException(Problem.rejected(cut.status(), cut.message()));
    }
  }

  /**
   * Discards the remaining rows, because the whole body must be read before the response starts.
   */
  private static void skipRest(InputStream in) throws IOException {
    try {
      in.transferTo(OutputStream.nullOutputStream());
    } catch (CallAbortedException cut) {
      // The last result already names the first row that was not processed.
    }
  }

  private void all() throws IOException {
    try {
      while (true) {
        call.requireAccess();
        if (!hasRoom.getAsBoolean()) {
          throw new CallAbortedException(503, NO_ROOM);
        }
        if (!pending.isEmpty() && rows.mayWait()) {
          // Flush the results, because the client may be waiting for them before it sends more
          // rows.
          writeAll();
          results.flush();
        }
        byte[] row = rows.next();
        if (row == null) {
          writeAll();
          results.finish();
          return;
        }
        take(row);
        writeFinished();
      }
    } catch (CallAbortedException cut) {
      writeAll();
      results.problem(rows.number() + 1, Problem.rejected(cut.status(), cut.message()));
      results.finish();
    } finally {
      pending.close();
    }
  }

  private void take(byte[] row) {
    if (rows.isTooLong()) {
      refuse(
          Problem.of(
              Problem.TOO_LARGE,
              "The row is longer than the limit of " + NdjsonReader.MAX_ROW_BYTES + " bytes."));
      return;
    }
    if (row.length == 0) {
      return;
    }
    FieldErrors faults = new FieldErrors();
    try {
      add(work.prepare(JsonBody.read(row, faults), faults, pending), JsonBody.footprint(row));
    } catch (ApiException refused) {
      refuse(refused.response());
    }
  }

  private void add(Work row, int bytes) {
    pending.finishDownTo(row.maxConcurrent - 1);
    pending.add(row.keys, bytes + row.storedBytes, new PendingRow<>(row.attempt));
    if (row.maxConcurrent == 1) {
      pending.finishAll(); // The next row must not even be validated before.
    }
  }

  private void refuse(ApiResponse response) {
    Finished refused = new Finished(rows.number(), RowResult.problem(response));
    pending.addFinished(response.body().length, () -> finished.add(refused));
  }

  private void writeAll() throws IOException {
    pending.finishAll();
    writeFinished();
  }

  private void writeFinished() throws IOException {
    for (Finished row = finished.poll(); row != null; row = finished.poll()) {
      row.result.write(row.number, results);
    }
  }
}

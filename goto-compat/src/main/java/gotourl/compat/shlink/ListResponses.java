package gotourl.compat.shlink;

import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.api.Api;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.StreamingApiRequest;
import gotourl.json.JsonTree;
import gotourl.json.JsonWriter;
import gotourl.memory.Footprint;
import gotourl.memory.MemoryBudget;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;

/** Writes one page of a listing, of any size, in constant memory. Thread-safe. */
final class ListResponses {
  /** The heap for all lists that are being written. Further requests wait. */
  private static final int MAX_BYTES = 16 << 20;

  /** The heap that every list needs for a batch of links and for its unsent output. */
  private static final int LIST_BYTES = 512 << 10;

  /** How long a request waits for memory. Clients time out soon afterwards. */
  static final Duration MAX_WAIT = Duration.ofSeconds(20);

  /**
   * The number of lists that one key can write at a time, so that its slow downloads leave memory
   * for other keys. Shlink's web client needs four.
   */
  private static final int LISTS_PER_KEY = 6;

  /** The turns of the keys. Few keys are active at once, so they rarely share an element. */
  private final List<MemoryBudget> turns =
      Stream.generate(() -> new MemoryBudget(LISTS_PER_KEY)).limit(64).toList();

  private final MemoryBudget memory = new MemoryBudget(Footprint.scaled(MAX_BYTES));
  private final PageWalks walks =
      new PageWalks(
          System::nanoTime,
          CompletableFuture.delayedExecutor(PageWalks.IDLE_TIME.toSeconds(), TimeUnit.SECONDS));

  /** The credential includes its limits, so a walk is not continued after they have changed. */
  private record WalkKey(Credential credential, List<String> path, List<Parameter> parameters) {}

  /**
   * Sends a page.
   *
   * @param name the member of the response that holds the list
   * @param extraBytes the heap that the listing needs in addition to {@link #LIST_BYTES}
   * @return the response, or null if it was long and has been streamed
   */
  @Nullable ApiResponse send(
      ShlinkCall call, String name, Paging paging, int extraBytes, Listing.Source source)
      throws ApiException, IOException {
    call.client().require(Scope.READ);
    MemoryBudget own = turns.get(call.client().credential().number() % turns.size());
    if (!own.tryReserve(1, MAX_WAIT)) {
      throw new ApiException(Api.busy());
    }
    try {
      return sendWithMemory(call, name, paging, extraBytes, source);
    } finally {
      own.release(1);
    }
  }

  private @Nullable ApiResponse sendWithMemory(
      ShlinkCall call, String name, Paging paging, int extraBytes, Listing.Source source)
      throws ApiException, IOException {
    WalkKey key =
        new WalkKey(
            call.client().credential(),
            Objects.requireNonNull(call.request().segments()),
            call.query().withoutPage());
    if (!memory.tryReserve(LIST_BYTES + extraBytes, MAX_WAIT)) {
      throw new ApiException(Api.busy());
    }
    try (PageWalk walk = walks.open(key, paging, source)) {
      if (!(call.request() instanceof StreamingApiRequest stream)) {
        return ApiResponse.streamed(200, ApiResponse.JSON); // This is a HEAD request.
      }
      DeferredResponse response = new DeferredResponse(stream);
      write(call, name, paging, walk, response);
      return response.unsent();
    } catch (JacksonException e) {
      throw JsonWriter.ioFailure(e);
    } finally {
      memory.release(LIST_BYTES + extraBytes);
    }
  }

  private static void write(
      ShlinkCall call, String name, Paging paging, PageWalk walk, OutputStream response)
      throws ApiException {
    long total = walk.listing().total();
    Listing.Position start =
        paging.page() > paging.count(total)
            ? Listing.Position.END
            : walk.startOf(call, paging.page());
    JsonGenerator out = JsonWriter.generator(response);
    out.writeStartObject().writeObjectPropertyStart(name).writeArrayPropertyStart("data");
    Listing.Position end =
        Listing.advance(
            call,
            start,
            paging.size(),
            batch -> batch.items().get().forEach(item -> JsonTree.write(out, item)));
    walk.recordStart(paging.page() + 1L, end);
    int written = out.streamWriteContext().getEntryCount();
    out.writeEndArray();
    JsonTree.write(out.writeName("pagination"), paging.json(total, written));
    // After a failure, the generator stays open, because closing it would complete the JSON.
    out.writeEndObject().writeEndObject().close();
  }
}

package gotourl.http.handler;

import gotourl.api.message.ApiRequest.Parameter;
import gotourl.concurrent.TimeSlices;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Header;
import gotourl.http.message.QueryString;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.http.page.Assets;
import gotourl.link.ShortUrls;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.qr.ImageFormat;
import gotourl.qr.ImageStyle;
import gotourl.qr.QrCode;
import gotourl.transfer.model.QuotedText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Serves {@code /-/qr/CODE.png} and {@code .svg} to everyone. No link is looked up, so an image
 * reveals nothing, and works before its link exists. Thread-safe and never blocks.
 */
final class QrImages {

  private static final int MAX_SIZE = 1_024;

  /** Enough for a spreadsheet that loads all its images at once. They take a few seconds. */
  private static final int MAX_WAITING = 512;

  private static final int IDLE_SECONDS = 10;
  private static final String CACHING = "public, max-age=86400";

  private final ShortUrls urls;
  private final Executor drawing;
  private final Semaphore queueSlots = new Semaphore(MAX_WAITING);

  QrImages(ShortUrls urls, Executor drawing) {
    this.urls = urls;
    this.drawing = drawing;
  }

  /**
   * Returns a single thread with a low priority, so that a flood leaves the CPU to redirects. Its
   * queue has no lock, because an event loop must not wait for such a thread.
   */
  static ExecutorService newExecutor() {
    ThreadPoolExecutor executor =
        new ThreadPoolExecutor(
            1,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedTransferQueue<>(),
            task -> TimeSlices.backgroundThread("goto-qr", task));
    executor.allowCoreThreadTimeOut(true);
    return executor;
  }

  static boolean has(String path) {
    return path.startsWith(ShortUrls.QR_IMAGES);
  }

  HandlerResult answer(Request request, String path, DomainKey domain) {
    if (!request.isGetOrHead()) {
      return StandardResponses.READ_ONLY;
    }
    int dot = path.lastIndexOf('.');
    Optional<ImageFormat> format = ImageFormat.ofExtension(path.substring(dot + 1));
    if (format.isEmpty()) {
      return StandardResponses.refusal(
          Status.NOT_FOUND, "Not found. The URL of a QR code must end with .png or .svg.");
    }
    return switch (LinkKey.parse(domain, path.substring(ShortUrls.QR_IMAGES.length(), dot))) {
      case LinkKey.Valid(LinkKey key) -> answer(request, urls.shortUrl(key), format.get());
      case LinkKey.Invalid(LinkKey.Fault fault) ->
          StandardResponses.refusal(Status.NOT_FOUND, "Not found: " + fault.message() + ".");
    };
  }

  private HandlerResult answer(Request request, String shortUrl, ImageFormat format) {
    List<Parameter> parameters = QueryString.parameters(request.query());
    if (parameters == null) {
      return invalid("The query is not valid UTF-8 in percent-encoding.");
    }
    Map<String, String> values = new HashMap<>();
    for (Parameter each : parameters) {
      if (!Set.of("size", "track").contains(each.name())
          || values.put(each.name(), each.value()) != null) {
        return invalid(
            "Remove the parameter "
                + QuotedText.of(each.name())
                + ". Only size and track are accepted, once each.");
      }
    }
    String track = values.getOrDefault("track", "false");
    if (!track.equals("true") && !track.equals("false")) {
      return invalid("track must be true or false, not " + QuotedText.of(track) + ".");
    }
    var wanted = new ImageStyle.StyleRequest(values.get("size"), null, null, null, null, null);
    if (!(ImageStyle.parse(wanted) instanceof ImageStyle.Valid image)
        || image.style().size() > MAX_SIZE) {
      return invalid("size must be a number from " + ImageStyle.MIN_SIZE + " to " + MAX_SIZE + ".");
    }
    String url = track.equals("true") ? ShortUrls.tracked(shortUrl) : shortUrl;
    return later(() -> draw(request, url, image, format));
  }

  private HandlerResult later(Supplier<HandlerResult> task) {
    if (!queueSlots.tryAcquire()) {
      return StandardResponses.BUSY;
    }
    CompletableFuture<HandlerResult> result = CompletableFuture.supplyAsync(task, this::enqueue);
    // The task of a completed future is skipped.
    Runnable cancel = () -> result.complete(StandardResponses.BUSY);
    return new HandlerResult.Later<>(result, done -> done, cancel, StandardResponses.FAILED);
  }

  private void enqueue(Runnable task) {
    drawing.execute(() -> {
      queueSlots.release();
      task.run();
    });
  }

  private static HandlerResult draw(
      Request request, String url, ImageStyle.Valid image, ImageFormat format) {
    TimeSlices.yieldIfDue();
    QrCode code = QrCode.of(url, image.errorCorrection()).orElseThrow();
    Optional<byte[]> file = format.draw(code, image.style());
    return file.isEmpty()
        ? invalid("size must be at least " + image.style().minSize(code) + " for this short code.")
        : Assets.Asset.of(file.get(), format.type(), CACHING, new Header("X-Robots-Tag", "noindex"))
            .answer(request)
            .with("Access-Control-Allow-Origin", "*");
  }

  private static Response invalid(String message) {
    return StandardResponses.refusal(Status.BAD_REQUEST, message);
  }
}

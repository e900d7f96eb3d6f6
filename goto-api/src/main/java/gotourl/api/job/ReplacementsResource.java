package gotourl.api.job;

import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;

import gotourl.api.endpoint.CallerJobs;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.link.ListFilters;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ApiTypes;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.StepCancellation;
import gotourl.api.message.StoreFailures;
import gotourl.json.JsonObject;
import gotourl.link.Cursor;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.service.LinkReplacement;
import gotourl.link.service.LinkReplacement.Match;
import gotourl.link.service.LinkReplacement.Refusal;
import gotourl.transfer.JobSummary;
import gotourl.transfer.Jobs;
import gotourl.transfer.Transfer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves {@code replacements}: previews and starts find and replace in targets. */
record ReplacementsResource(Transfer transfer, Jobs jobs, ListFilters filters, QueryPool queries) {

  /** How long a preview searches before it returns a cursor, and frees its query thread. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

  /** The number of examples of changed links, and of refused ones. */
  private static final int MAX_EXAMPLES = 10;

  private record Example(String shortUrl, String before, String after, @Nullable String error) {}

  static final class Preview {
    private final List<Example> examples = new ArrayList<>();
    private long replaced;
    private long refused;
    private boolean isSearchExact = true;
    private Optional<Cursor> next = Optional.empty();
  }

  ApiResponse start(RoutedCall call) throws ApiException {
    ListRequest listing = filters.read(call);
    ReplacementInput input = read(call);
    LinkReplacement replacement =
        input.toReplacement(call.access(), listing.filter(), filters.urls());
    try {
      JobSummary job =
          jobs.startReplacement(
              transfer, replacement, input.describe(), JobsResource.caller(call), input.allRows);
      return ApiResponse.json(202, JobJson.JOB, job)
          .with("Location", CallerJobs.location(job.id()));
    } catch (Jobs.BusyException e) {
      throw JobsResource.busy(e);
    }
  }

  private static ReplacementInput read(RoutedCall call) throws ApiException {
    return ContentTypes.read(
        call, ContentTypes.JSON, ReplacementInput.JSON, new ReplacementInput());
  }

  ApiResponse preview(RoutedCall call) throws ApiException {
    ListRequest listing = filters.read(call);
    LinkReplacement replacement =
        read(call).toReplacement(call.access(), listing.filter(), filters.urls());
    Consumer<PendingPage> searches = StepCancellation.ofSearches(call);
    return queries.query(call, _ -> preview(replacement, listing.from(), searches));
  }

  private ApiResponse preview(
      LinkReplacement replacement, Cursor from, Consumer<PendingPage> searches) {
    long begin = System.nanoTime();
    Preview preview = new Preview();
    do {
      PendingPage search = replacement.list(preview.next.orElse(from));
      searches.accept(search);
      switch (search.join()) {
        case Unlisted unlisted -> {
          return StoreFailures.of(unlisted);
        }
        case Page page -> {
          page.links().forEach(link -> replacement.match(link).ifPresent(m -> count(m, preview)));
          preview.isSearchExact &= page.isSearchExact();
          preview.next = page.next();
        }
      }
    } while (preview.next.isPresent() && System.nanoTime() - begin < TIME_LIMIT.toNanos());
    return ApiResponse.json(200, Json.PREVIEW, preview);
  }

  private void count(Match match, Preview preview) {
    String error = match instanceof Refusal refusal ? refusal.reason() : null;
    long count = error == null ? ++preview.replaced : ++preview.refused;
    if (count <= MAX_EXAMPLES) {
      String shortUrl = filters.urls().shortUrl(match.link().key());
      preview.examples.add(new Example(shortUrl, match.before(), match.after(), error));
    }
  }

  static final class Json {
    private static final JsonObject<Example> EXAMPLE =
        new JsonObject<Example>()
            .field("shortUrl", TEXT, Example::shortUrl)
            .field("before", TEXT, Example::before)
            .doc("The target, a rule's target or the template.")
            .field("after", TEXT, Example::after)
            .field("error", TEXT.orNull(), Example::error)
            .doc("Why the link would be left unchanged, or null.");

    static final JsonObject<Preview> PREVIEW =
        new JsonObject<Preview>()
            .field("replaced", COUNT, preview -> preview.replaced)
            .doc("The number of links that would be changed.")
            .field("refused", COUNT, preview -> preview.refused)
            .doc("The number of links that match, but whose new URL is not allowed.")
            .field("exact", FLAG, preview -> preview.isSearchExact && preview.next.isEmpty())
            .doc("False if more links may match, so that the counts are lower bounds.")
            .field("examples", EXAMPLE.list(), preview -> preview.examples)
            .doc("Up to " + MAX_EXAMPLES + " changed links, and as many refused ones.")
            .field(ApiTypes.NEXT, preview -> preview.next.map(Cursor::text).orElse(null))
            .named("ReplacementPreview");

    private Json() {}
  }
}

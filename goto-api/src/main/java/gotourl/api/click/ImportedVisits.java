package gotourl.api.click;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.StepCancellation;
import gotourl.api.message.StoreFailures;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.SearchRow;
import gotourl.link.service.LinkService;
import gotourl.link.service.LinkWalk;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The sum of the visit counts that some links had before they were imported.
 *
 * @param isExact false if time ran out before all links were read
 */
record ImportedVisits(long count, boolean isExact) {

  /** No store has a counter for this sum, so each request has to add up the links. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

  static final JsonObject<ImportedVisits> JSON =
      new JsonObject<ImportedVisits>()
          .field("importedVisits", JsonType.COUNT, ImportedVisits::count)
          .field("exact", JsonType.FLAG, ImportedVisits::isExact)
          .doc("False if there are too many links to add up. The sum is then a lower bound.")
          .named("ImportedVisits");

  /** Adds up the links that match a filter. This blocks. */
  static ImportedVisits sum(ApiRequest call, LinkService links, LinkFilter filter)
      throws ApiException {
    AtomicLong count = new AtomicLong();
    SearchRow.Visitor add =
        row -> {
          count.setPlain(
              count.getPlain() + Math.min(row.importedVisits(), Long.MAX_VALUE - count.getPlain()));
          return true;
        };
    LinkWalk walk =
        links
            .walk(filter.and(LinkFilter.of(new LinkFilter.WithImportedVisits(1))), add)
            .withOtherCodes()
            .newestFirst()
            .watchedBy(StepCancellation.ofSearches(call));
    Optional<Unlisted> failure = walk.forEach(TIME_LIMIT, _ -> {});
    if (failure.isPresent()) {
      throw new ApiException(StoreFailures.of(failure.get()));
    }
    return new ImportedVisits(count.get(), !walk.hasNext());
  }
}

package gotourl.api.click;

import gotourl.api.click.ClickQuery.Selection;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.QueryBudget;
import java.io.IOException;
import java.time.ZoneId;
import java.util.Optional;

/** The validated parameters of {@code clicks} and {@code clicks/job}. Only a job has a file. */
record ClickLogRequest(
    Selection choice,
    ClickFilter filter,
    ZoneId zone,
    Optional<ClickFile> file,
    ClickCursor cursor,
    int limit) {

  static ClickLogRequest read(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    ClickQuery query = ClicksResource.read(call, faults);
    Selection choice = ClicksResource.choice(query, call, faults);
    ClickFilter filter = query.listFilter();
    Optional<ClickFile> file = query.format();
    ClickCursor cursor = query.cursor();
    int limit = query.limit();
    faults.throwIfAny();
    return new ClickLogRequest(choice, filter, query.zone(), file, cursor, limit);
  }

  /** Returns the requested page of the clicks on these links, as JSON. */
  byte[] page(ClickScope scope, Links links, QueryBudget budget) throws IOException {
    var newest = scope.totals().clicks().newest(filter.on(links), cursor, limit + 1, budget);
    return ClickPage.json(newest, limit, scope.labels());
  }
}

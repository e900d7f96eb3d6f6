package gotourl.api.link;

import static gotourl.access.Scope.READ;
import static gotourl.access.Scope.WRITE;

import gotourl.api.endpoint.ApiRoute;
import gotourl.api.endpoint.ApiRoute.Streaming;
import gotourl.api.endpoint.RouteGroup;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.StreamingApiRequest;
import gotourl.api.openapi.Operation.Content;
import gotourl.json.JsonType;
import gotourl.link.ShortUrls;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.service.Passwords;
import java.io.IOException;
import java.util.List;

/** The routes of {@code goto apply}, and what all their requests share. */
public record ApplyApi(
    LinkCreation creation,
    BulkCreation creations,
    Passwords passwords,
    ResultMapper mapper,
    LinkClicks clicks,
    ShortUrls urls) {

  private void run(RoutedCall call, StreamingApiRequest stream, boolean isDryRun)
      throws ApiException, IOException {
    BulkCall.run(stream, List.of(ContentTypes.NDJSON), new ApplyRows(this, call, isDryRun));
  }

  public static final class Routes extends RouteGroup<ApplyApi> {

    public Routes() {
      applyRoute("/apply-plan", "planApply", "Plan the rows of goto apply", true)
          .describe(
              """
              Merges each entry of a file with its link, and saves nothing. The changes are \
              validated if the caller could save them, assuming that other links with the tag \
              give up the codes and external IDs that they need. Rows are sent and answered as \
              for POST changes.\
              """)
          .needs(READ);
      applyRoute("/apply", "apply", "Save the rows of goto apply", false)
          .describe(
              """
              Works like POST apply-plan, but saves each row that has no conflict, and records in \
              the link what the file says. The caller also needs the read scope, and the create \
              scope for new links. Send releases in an earlier request than the entries that need them.\
              """)
          .needs(WRITE);
    }

    private ApiRoute<ApplyApi> applyRoute(
        String path, String operationId, String summary, boolean isDryRun) {
      return route("POST", path, operationId, summary)
          .pathGuard((_, call) -> call.access().require(READ))
          .query(ApplyRows.TAG, ApplyRows.OVERWRITE)
          .body(Content.rows("ApplyRow"))
          .returns(200, List.of(Content.rows("ApplyResult")))
          .streams(Streaming.ROWS, (api, call, stream) -> api.run(call, stream, isDryRun));
    }

    @Override
    public List<JsonType<?>> schemas() {
      return List.of(
          ApplyEntryReader.ENTRY,
          ApplyRows.ROW,
          ApplyResult.DIFFERENCE,
          RowResultWriter.APPLY_RESULT);
    }
  }
}

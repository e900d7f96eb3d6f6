package gotourl.api.link;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.StreamingApiRequest;
import gotourl.json.JsonObject;
import gotourl.transfer.Transfer;
import gotourl.transfer.export.ExportFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Serves {@code links.csv}, which has the rows of the CSV export for the selected links. */
final class LinksCsvResource {

  static final JsonObject<List<LinkName>> SELECTION =
      new JsonObject<List<LinkName>>()
          .input(SelectedLinks.LINKS.required(), List::addAll)
          .named("LinkSelection");

  private final SelectedLinks selected;
  private final Transfer transfer;

  LinksCsvResource(SelectedLinks selected, Transfer transfer) {
    this.selected = selected;
    this.transfer = transfer;
  }

  void write(RoutedCall call, StreamingApiRequest stream) throws ApiException, IOException {
    CallerAccess access = call.access();
    // Links can be large, so only their numbers are kept until their rows are written.
    SortedSet<Long> numbers = new TreeSet<>();
    SelectedLinks.findEach(
        access,
        selected.read(stream, SELECTION, new ArrayList<>()),
        link -> numbers.add(access.links().withCodes(link).link().number()));
    ApiResponse head = ApiResponse.download(ExportFormat.CSV.type(), ExportFormat.CSV.fileName());
    access.jobs().exporting(transfer).selectionAsCsv(stream.begin(head), numbers);
  }
}

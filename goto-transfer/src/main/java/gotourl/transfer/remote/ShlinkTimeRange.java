package gotourl.transfer.remote;

import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.model.SourceLink.SourceName;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the links of a time range in which paging by creation time does not work. This happens if
 * more links were created in one second than fit on a page (Shlink gives all links of an imported
 * file the same time), and around an hour that daylight saving time skips.
 *
 * <p>The links are read by page number and sorted by code, which is unique within a domain. New
 * links cannot appear in a past time range, but a deletion could cause another link to be missed,
 * so deletions are detected and reported.
 */
final class ShlinkTimeRange {

  private final RemoteApiClient api;
  private final OffsetDateTime from;
  private final OffsetDateTime to;

  private long total;
  private long seen;
  private long page;

  /**
   * The links on the previous page. If one of them appears again, it has swapped places with a link
   * that was missed. This can happen because equal codes in different domains have no defined
   * order.
   */
  private Set<SourceName> before = Set.of();

  /** Creates a range that includes both the first and the last second. */
  ShlinkTimeRange(RemoteApiClient api, OffsetDateTime from, OffsetDateTime to) {
    this.api = api;
    this.from = from;
    this.to = to;
  }

  OffsetDateTime to() {
    return to;
  }

  /** Returns the next links, or an empty list at the end. */
  List<JsonMembers> next() throws IOException, InvalidRowException {
    List<JsonMembers> links = new ArrayList<>();
    while (links.isEmpty() && (page == 0 || seen < total)) {
      for (JsonMembers link : page()) {
        if (!ShlinkPage.second(link).isAfter(to)) {
          links.add(link);
        }
      }
    }
    return links;
  }

  private List<JsonMembers> page() throws IOException, InvalidRowException {
    page++;
    ShlinkPage read = ShlinkPage.of(api.get(path()));
    if (page == 1 && read.links().isEmpty()) {
      throw new InvalidRowException(
          "the links from " + from + " onward were just listed but are now missing");
    }
    Set<SourceName> names =
        read.links().stream()
            .map(link -> SourceName.of(link, "shortCode"))
            .collect(Collectors.toSet());
    if ((page > 1 && read.total() != total) || !Collections.disjoint(names, before)) {
      throw changed();
    }
    total = read.total();
    seen += read.links().size();
    before = names;
    return read.links();
  }

  /**
   * Builds the request path. The range is extended by one second, because on SQL Server Shlink
   * stores fractions of a second that it does not show.
   */
  private String path() {
    return ShlinkPage.path("shortCode-ASC", page)
        + "&startDate="
        + ShlinkPage.encoded(from)
        + "&endDate="
        + ShlinkPage.encoded(to.plusSeconds(1));
  }

  private IOException changed() {
    return new IOException(
        api.server()
            + " has more than "
            + ShlinkPages.SIZE
            + " links created at "
            + from
            + (to.isEqual(from) ? "" : " to " + to)
            + ", and their order changed while they were being read; run the import again "
            + "while no links are being deleted");
  }
}

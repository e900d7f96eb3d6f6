package gotourl.transfer.remote;

import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.model.QuotedText;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * One page of links from Shlink's API.
 *
 * @param total the number of links on all pages. Shlink counts them in a separate query, so it may
 *     be wrong while links are being created or deleted.
 * @param isFull whether the page has the maximum number of links
 */
record ShlinkPage(List<JsonMembers> links, long total, boolean isFull) {

  static String path(String order, long number) {
    return ShlinkSource.API
        + "/short-urls?page="
        + number
        + "&itemsPerPage="
        + ShlinkPages.SIZE
        + "&orderBy="
        + order;
  }

  /** A link's creation time to the second, in the time zone of the Shlink server. */
  static OffsetDateTime second(JsonMembers link) throws InvalidRowException {
    String date = link.text("dateCreated");
    try {
      return OffsetDateTime.parse(date).truncatedTo(ChronoUnit.SECONDS);
    } catch (DateTimeParseException e) {
      throw new InvalidRowException(QuotedText.of(date) + " is not a valid creation date");
    }
  }

  static String encoded(OffsetDateTime second) {
    return RemoteEndpoint.encoded(DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(second));
  }

  static ShlinkPage of(JsonMembers response) throws InvalidRowException {
    JsonMembers list = response.object("shortUrls");
    JsonMembers pagination = list.object("pagination");
    if (!list.has("data") || !pagination.has("totalItems")) {
      throw new InvalidRowException("the list of links is missing");
    }
    List<JsonMembers> links = list.objects("data");
    long total = pagination.count("totalItems");
    if (links.size() > ShlinkPages.SIZE) {
      throw new InvalidRowException("a page has more links than requested");
    }
    if (links.isEmpty() && total > 0) {
      throw new InvalidRowException("a page is empty although the total is " + total + " links");
    }
    // A proxy or plugin may enforce a smaller page size.
    long limit =
        pagination.has("itemsPerPage") ? pagination.count("itemsPerPage") : ShlinkPages.SIZE;
    return new ShlinkPage(links, total, links.size() >= Math.min(limit, ShlinkPages.SIZE));
  }

  /**
   * Whether this is the last page. A full page never counts as the last: the total may be out of
   * date.
   */
  boolean isLast() {
    return links.isEmpty() || (!isFull && links.size() >= total);
  }
}

package gotourl.transfer.remote;

import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.remote.RemoteAttempt.Done;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Reads a list of visits from Shlink page by page. Shlink lists the newest first, so each new visit
 * shifts the others toward the end. The growth of the total shows how many entries to skip, so that
 * each visit that existed at the start is returned once.
 */
final class ShlinkVisits {

  /** The page size. A page is at most 4 MB, since Shlink truncates user agents and referrers. */
  static final int SIZE = 1_000;

  private final RemoteApiClient api;
  private final String path;
  private final Queue<JsonMembers> ready = new ArrayDeque<>();
  private long page;

  /** The total number of visits according to the first page. */
  private long firstTotal;

  private long readCount;

  private boolean hasEnded;

  /** Creates a reader for a path that ends with {@code ?} or {@code &}. */
  ShlinkVisits(RemoteApiClient api, String path) {
    this.api = api;
    this.path = path;
  }

  /** Returns the next visit, or {@code null} at the end or if the list is not accessible. */
  @Nullable JsonMembers next() throws IOException {
    while (ready.isEmpty() && !hasEnded) {
      page++;
      Done response = api.fetch(path + "page=" + page + "&itemsPerPage=" + SIZE);
      switch (response) {
        case Done.Success(JsonMembers members) -> {
          try {
            take(members.object("visits"));
          } catch (InvalidRowException fault) {
            throw api.invalidResponse(fault);
          }
        }
        // The link has been deleted, or the API key cannot read orphan visits.
        case Done.Refused _ -> hasEnded = true;
      }
    }
    return ready.poll();
  }

  private void take(JsonMembers list) throws InvalidRowException {
    JsonMembers pagination = list.object("pagination");
    if (!list.has("data") || !pagination.has("totalItems")) {
      throw new InvalidRowException("the list of visits is missing");
    }
    List<JsonMembers> visits = list.objects("data");
    long total = pagination.count("totalItems");
    // A proxy or plugin may enforce a smaller page size.
    long size = pagination.has("itemsPerPage") ? pagination.count("itemsPerPage") : SIZE;
    if (page == 1) {
      firstTotal = total;
    }
    long added = Math.max(0, total - firstTotal);
    long position = (page - 1) * size - added;
    long known = Math.min(visits.size(), Math.max(0, readCount - position));
    ready.addAll(visits.subList((int) known, visits.size()));
    readCount += visits.size() - known;
    hasEnded = visits.isEmpty() || readCount >= firstTotal;
  }
}

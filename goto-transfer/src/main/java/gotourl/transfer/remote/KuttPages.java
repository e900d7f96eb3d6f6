package gotourl.transfer.remote;

import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.remote.RemoteAttempt.Done;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the links of a Kutt server oldest first, although Kutt lists them newest first.
 *
 * <p>Pages are read from the end of the list, which is located from the total count. Links created
 * or deleted in the meantime shift the others, so pages overlap, and a link that was already seen
 * marks where the new ones begin. If a page has no such link, it is requested again at a higher
 * offset. A page that is not full contains the oldest link. Every link that exists for the whole
 * import is returned exactly once.
 */
final class KuttPages {

  /** Kutt's maximum page size. */
  static final int SIZE = 50;

  /**
   * The number of links that consecutive pages share. This many links can be created or deleted
   * between requests without forcing a retry.
   */
  static final int OVERLAP = 5;

  /** The maximum number of requests for one page, each at a higher offset. */
  private static final int MAX_TRIES = 20;

  /** The path that lists all users' links in Kutt 3. It requires an administrator's API key. */
  private static final String ALL = KuttSource.API + "/links/admin?limit=" + SIZE + "&skip=";

  /**
   * The path that lists the user's own links. In Kutt 2, it lists the links of all users if the API
   * key belongs to an administrator.
   */
  private static final String OWN = KuttSource.API + "/links?all=true&limit=" + SIZE + "&skip=";

  private final RemoteApiClient api;
  private final Queue<JsonMembers> ready = new ArrayDeque<>();

  /** The path that this server supports; {@code null} before the first request. */
  private @Nullable String path;

  /** The link IDs from the last page that had new links, and from all pages read after it. */
  private Set<String> known = Set.of();

  /** The number of links according to the last response. */
  private long total;

  /** The approximate number of links read so far, excluding those that were deleted since. */
  private long readCount;

  private boolean ended;

  KuttPages(RemoteApiClient api) {
    this.api = api;
  }

  /** Returns the next link; {@code null} at the end. */
  @Nullable JsonMembers next() throws IOException {
    while (ready.isEmpty() && !ended) {
      try {
        read();
      } catch (InvalidRowException fault) {
        throw api.invalidResponse(fault);
      }
    }
    return ready.poll();
  }

  private void read() throws IOException, InvalidRowException {
    if (path == null) {
      path = choosePath();
    }
    long skip = Math.max(0, total - readCount - (SIZE - OVERLAP));
    for (int tries = 0; tries < MAX_TRIES; tries++) {
      Page page = page(skip);
      total = page.total;
      int from = page.firstNew(known);
      if (from >= 0) {
        take(page, from);
        return;
      }
      // Links may have been created or deleted in the meantime, so try a higher offset.
      skip += SIZE - OVERLAP;
    }
    throw new IOException(
        api.server()
            + ": links are being created and deleted faster than they can be read; run the "
            + "import again (links already imported are kept)");
  }

  /** Chooses the path that lists all links, or only the user's links for a non-admin API key. */
  private String choosePath() throws IOException, InvalidRowException {
    Done response = api.fetch(ALL + 0);
    if (response instanceof Done.Success(JsonMembers members)) {
      total = Page.of(members, 0).total;
      return ALL;
    }
    total = Page.of(api.get(OWN + 0), 0).total;
    return OWN;
  }

  private Page page(long skip) throws IOException, InvalidRowException {
    return Page.of(api.get(path + skip), skip);
  }

  private void take(Page page, int from) throws InvalidRowException {
    ready.addAll(page.oldestFirst.subList(from, page.oldestFirst.size()));
    if (page.skip == 0) {
      ended = true;
      return;
    }
    Set<String> identities = page.identities();
    if (from == page.oldestFirst.size()) {
      // This page has no new links, so keep the earlier IDs to locate the next page.
      identities.addAll(known);
    }
    known = identities;
    readCount = page.total - page.skip;
  }

  private record Page(List<JsonMembers> oldestFirst, long skip, long total) {

    static Page of(JsonMembers response, long skip) throws InvalidRowException {
      if (!response.has("data") || !response.has("total")) {
        throw new InvalidRowException("the list of links is missing");
      }
      List<JsonMembers> links = response.objects("data").reversed();
      long total = response.count("total");
      if (links.size() > SIZE) {
        throw new InvalidRowException("a page has more links than requested");
      }
      if (links.size() < Math.min(SIZE, total - skip) - OVERLAP) {
        throw new InvalidRowException("a page has fewer links than the total count implies");
      }
      return new Page(links, skip, total);
    }

    /**
     * Returns the index of the first unread link. Returns -1 if the page does not overlap the links
     * already read, because some links may have been missed.
     */
    int firstNew(Set<String> known) throws InvalidRowException {
      for (int i = oldestFirst.size() - 1; i >= 0; i--) {
        if (known.contains(identity(oldestFirst.get(i)))) {
          return i + 1;
        }
      }
      return known.isEmpty() && oldestFirst.size() < SIZE ? 0 : -1;
    }

    Set<String> identities() throws InvalidRowException {
      Set<String> identities = new HashSet<>();
      for (JsonMembers link : oldestFirst) {
        identities.add(identity(link));
      }
      return identities;
    }

    private static String identity(JsonMembers link) throws InvalidRowException {
      String id = link.text("id");
      if (id.isEmpty()) {
        throw new InvalidRowException("a link has no ID");
      }
      return id;
    }
  }
}

package gotourl.transfer.remote;

import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.model.SourceDomain;
import gotourl.transfer.remote.RemoteAttempt.Done;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the domains of a Kutt server, except the default one, which its API does not list. Kutt
 * redirects both the root URL and unknown codes to the domain's homepage.
 *
 * <p>Kutt stores banned target hosts in the same table, so the request filters them out.
 */
final class KuttDomains {

  private static final int SIZE = 50;

  /**
   * The maximum number of domains to read, which limits memory use. A Goto server cannot hold this
   * many domains anyway.
   */
  private static final int MAX_COUNT = 10_000;

  /** The maximum number of attempts to read the domain list if it changes while being read. */
  private static final int MAX_TRIES = 3;

  private KuttDomains() {}

  /** Creates a domain. The homepage is ignored unless it is a full URL. */
  static SourceDomain of(String name, String homepage) {
    String target = homepage.contains("://") ? homepage : "";
    return new SourceDomain(name, false, target, target, "", false);
  }

  static List<SourceDomain> read(RemoteApiClient api) throws IOException {
    try {
      for (int i = 0; i < MAX_TRIES; i++) {
        List<SourceDomain> domains = new ArrayList<>();
        if (readAll(api, domains)) {
          return domains;
        }
      }
    } catch (InvalidRowException fault) {
      throw api.invalidResponse(fault);
    }
    throw new IOException(
        api.server()
            + ": the domain list kept changing while it was being read; try the import again later");
  }

  /** Reads all domains, and returns false if the list changed in the meantime. */
  private static boolean readAll(RemoteApiClient api, List<SourceDomain> domains)
      throws IOException, InvalidRowException {
    Done first = api.fetch(path(0));
    if (!(first instanceof Done.Success(JsonMembers page))) {
      JsonMembers user = api.get(KuttSource.API + "/users");
      add(domains, user.objects("domains"));
      return true;
    }
    long total = page.count("total");
    if (total > MAX_COUNT) {
      throw new InvalidRowException(total + " domains exceed the limit of " + MAX_COUNT);
    }
    JsonMembers next = page;
    while (true) {
      List<JsonMembers> some = next.objects("data");
      add(domains, some);
      if (next.count("total") != total || domains.size() > total) {
        return false;
      }
      if (domains.size() == total) {
        return domains.stream().map(SourceDomain::name).distinct().count() == total;
      }
      if (some.isEmpty()) {
        return false;
      }
      next = api.get(path(domains.size()));
    }
  }

  private static String path(int skip) {
    return KuttSource.API + "/domains/admin?banned=false&limit=" + SIZE + "&skip=" + skip;
  }

  private static void add(List<SourceDomain> domains, List<JsonMembers> some)
      throws InvalidRowException {
    for (JsonMembers domain : some) {
      domains.add(of(domain.text("address"), domain.text("homepage")));
    }
  }
}

package gotourl.compat.yourls;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.compat.NativeClient;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists the most visited links of a cluster that has too many for a {@link RankedListing}. */
final class ClusterTopListing implements YourlsListing {
  /** The size of a native page, which is parsed as a whole. */
  private static final int BATCH_SIZE = 100;

  private final NativeClient client;
  private long toSkip;
  private String cursor = "";
  private boolean isAtEnd;

  ClusterTopListing(NativeClient client, long start) {
    this.client = client;
    this.toSkip = start;
  }

  @Override
  public List<YourlsLink> next(long wanted) throws ApiException {
    List<YourlsLink> links = List.of();
    while (links.isEmpty() && !isAtEnd) {
      List<YourlsLink> page = read(Math.min(toSkip > 0 ? toSkip : wanted, BATCH_SIZE));
      if (toSkip > 0) {
        toSkip -= page.size();
      } else {
        links = page;
      }
    }
    return links;
  }

  private List<YourlsLink> read(long limit) throws ApiException {
    List<Parameter> parameters = new ArrayList<>();
    parameters.add(new Parameter("order", "visits"));
    parameters.add(new Parameter("limit", Long.toString(limit)));
    if (!cursor.isEmpty()) {
      parameters.add(new Parameter("cursor", cursor));
    }
    Map<String, @Nullable Object> page = client.get(List.of("links"), parameters).orThrow();
    cursor = JsonTree.text(page, "next");
    isAtEnd = cursor.isEmpty();
    return JsonTree.objects(page.get("links")).stream().map(YourlsLink::of).toList();
  }
}

package gotourl.http.proxy;

import gotourl.visitor.AddressBlock;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Function;

/**
 * The clients that may reach the dashboard, {@code /add} and the APIs. Without a range or {@code
 * unix}, every client may.
 *
 * @param unix whether clients on a Unix domain socket are allowed
 */
public record ManagementAccess(List<AddressBlock> ranges, boolean unix) {

  public static final ManagementAccess EVERYONE = new ManagementAccess(List.of(), false);

  public ManagementAccess {
    ranges = List.copyOf(ranges);
  }

  /**
   * Returns whether the client of a request is allowed. A proxy that is missing from the trusted
   * ones usually has an allowed address itself, and would otherwise let the whole internet in.
   */
  public boolean allows(Peer peer, Function<CharSequence, String> header) {
    if (ranges.isEmpty() && !unix) {
      return true;
    }
    InetAddress client = peer.clientAddress(header);
    boolean isListed =
        client == null ? unix : ranges.stream().anyMatch(range -> range.contains(client));
    return isListed && !peer.isClientDoubtful(header);
  }
}

package gotourl.transfer.file.table;

import gotourl.link.domain.DomainName;
import gotourl.link.url.BasePath;
import gotourl.link.url.UrlParts;
import java.util.List;

/** The hosts and the base path of the server that a file is read for. */
public record OwnUrls(List<String> hosts, BasePath path) {

  public static final OwnUrls NONE = new OwnUrls(List.of(), BasePath.NONE);

  boolean contains(String url) {
    UrlParts parts = UrlParts.split(url);
    return hosts.contains(DomainName.parse(parts.host()).orElse(parts.host()))
        && path.contains(parts.path());
  }
}

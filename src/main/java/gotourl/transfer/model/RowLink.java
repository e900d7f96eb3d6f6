package gotourl.transfer.model;

import gotourl.memory.Footprint;
import java.util.List;

/**
 * The details of a valid row that a preview of an import shows.
 *
 * @param domain the name of the domain that the link is imported into
 * @param sourceDomain the host of the link's short URL in the source; empty if it is unknown
 * @param visits the number of clicks that the source has counted
 */
public record RowLink(
    String domain,
    String sourceDomain,
    String target,
    String title,
    List<String> tags,
    long visits) {

  public RowLink {
    sourceDomain = QuotedText.shortened(sourceDomain);
  }

  public RowLink withoutVisits() {
    return new RowLink(domain, sourceDomain, target, title, tags, 0);
  }

  public int footprint() {
    return Footprint.of(sourceDomain)
        + Footprint.of(target)
        + Footprint.of(title)
        + Footprint.of(tags);
  }
}

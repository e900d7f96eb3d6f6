package gotourl.transfer.redirects;

import gotourl.link.url.WebUrl;
import gotourl.transfer.model.SourceLink;
import java.util.Optional;

/**
 * The website that relative targets such as {@code /new-page} belong to.
 *
 * @param url the site's URL without a trailing slash; empty if the user has not named a site
 */
public record TargetSite(String url) {

  public static final TargetSite NONE = new TargetSite("");

  /** Returns empty unless the text is an http or https URL without a query or fragment. */
  public static Optional<TargetSite> parse(String text) {
    return WebUrl.normalize(text)
        .filter(url -> url.indexOf('?') < 0 && url.indexOf('#') < 0)
        .map(url -> new TargetSite(url.endsWith("/") ? url.substring(0, url.length() - 1) : url));
  }

  public static boolean isRelative(String target) {
    return target.startsWith("/") && !target.startsWith("//");
  }

  /** Puts the site's URL before a relative target, which stays relative if there is no site. */
  public String resolve(String target) {
    return isRelative(target) ? url + target : target;
  }

  public SourceLink resolve(SourceLink link) {
    return isRelative(link.target()) ? link.withTarget(resolve(link.target())) : link;
  }
}

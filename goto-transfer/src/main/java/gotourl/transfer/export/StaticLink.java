package gotourl.transfer.export;

import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlTemplate;
import java.util.List;
import java.util.Optional;

/**
 * A link that works without a Goto server.
 *
 * @param target the target, safe to use in a header
 * @param status the redirect status: 301, 302, 303, 307 or 308
 * @param forwardsQuery whether the request's query is appended to the target
 * @param extraPath what happens to a path after the code that the template does not take
 * @param losses a message for each setting that no static format can represent
 */
record StaticLink(
    NamedDomain domain,
    String code,
    String target,
    int status,
    boolean forwardsQuery,
    ExtraPath extraPath,
    Optional<UrlTemplate> template,
    List<String> losses) {

  boolean takesPaths() {
    return extraPath != ExtraPath.NONE || template.isPresent();
  }

  /** Whether a query can simply be appended, because the target has neither query nor fragment. */
  boolean endsInPath() {
    return isWeb() && !hasQueryOrFragment(target);
  }

  static boolean hasQueryOrFragment(String url) {
    return url.indexOf('?') >= 0 || url.indexOf('#') >= 0;
  }

  boolean isWeb() {
    return target.startsWith("https://") || target.startsWith("http://");
  }
}

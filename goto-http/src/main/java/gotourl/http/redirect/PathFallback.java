package gotourl.http.redirect;

import gotourl.click.QrMarker;
import gotourl.http.message.Request;
import gotourl.link.code.LinkKey;
import gotourl.link.url.ForwardedQuery;
import gotourl.link.url.PathSuffix;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import org.jspecify.annotations.Nullable;

/** Puts the path and query string of a request that matches no link into a fallback template. */
final class PathFallback {

  private PathFallback() {}

  /**
   * Returns the target, or {@code null} if the path is malformed, reserved or unsafe, does not fit
   * the template, or is too long. The path need not be a valid code, because another service may
   * have other rules.
   */
  static @Nullable String target(UrlTemplate template, Request request) {
    String path = request.path();
    PathSuffix suffix =
        path == null || LinkKey.isReserved(path) ? null : PathSuffix.of(request.segments());
    String target = suffix == null ? null : template.expand(suffix);
    return target == null || target.length() > UrlPolicy.MAX_TARGET_LENGTH
        ? null
        : withQuery(target, request);
  }

  /** Adds the query, unless that is too long. The target's own parameters cannot be replaced. */
  static String withQuery(String target, Request request) {
    String query = QrMarker.removeFrom(request.query());
    return !query.isEmpty()
            && ForwardedQuery.merge(target, query) instanceof ForwardedQuery.Target(String merged)
            && ForwardedQuery.merge(merged, query(target))
                instanceof ForwardedQuery.Target(String own)
        ? own
        : target;
  }

  private static String query(String target) {
    int hash = target.indexOf('#');
    int end = hash < 0 ? target.length() : hash;
    int mark = target.indexOf('?', 0, end);
    return mark < 0 ? "" : target.substring(mark + 1, end);
  }
}

package gotourl.cli.compare;

import gotourl.cli.compare.Finding.Result;
import gotourl.link.url.RequestUrl;

/**
 * Compares what both services answer for a URL and for a code that does not exist. Only this class
 * can decide that they are the same, and it knows nothing about the source.
 */
record Verdict(RequestUrl url, Reply old, Reply oldUnknown, Reply here, Reply hereUnknown) {

  enum Kind {
    OTHER_SITE,
    /** A redirect within the site, such as Kutt's to /banned. */
    OWN_PAGE,
    /** Status 404 or 410, or the redirect that unknown codes get. */
    LIKE_UNKNOWN,
    /** A page, which may ask for a password or a sign-in. */
    PROMPT,
    /** Any other status, or a redirect to another form of the same URL. */
    ERROR
  }

  Result result() {
    if (old.isRedirect() && old.matches(here)) {
      return Result.SAME;
    }
    boolean isGoneHere = kind(here, hereUnknown) == Kind.LIKE_UNKNOWN;
    boolean isSameTarget = old.redirectsTo(here.location());
    Result other = isSameTarget || !here.isRedirect() ? Result.OTHER_STATUS : Result.OTHER_TARGET;
    return switch (oldKind()) {
      case OTHER_SITE, OWN_PAGE -> isGoneHere ? Result.MISSING_HERE : other;
      case LIKE_UNKNOWN -> {
        Result ifGone = old.leaves(url) && !isSameTarget ? other : Result.SAME;
        yield isGoneHere ? ifGone : Result.MISSING_THERE;
      }
      case PROMPT, ERROR -> isGoneHere && isRefusal() ? Result.SAME : Result.UNKNOWN;
    };
  }

  Kind oldKind() {
    return kind(old, oldUnknown);
  }

  /** Returns whether the old service blocks the link, or shows a page as for unknown codes. */
  private boolean isRefusal() {
    int status = old.status();
    return status == 403
        || status == 451
        || (status == oldUnknown.status() && (status == 200 || status == 400));
  }

  private Kind kind(Reply reply, Reply unknown) {
    if (!reply.isRedirect()) {
      return switch (reply.status()) {
        case 200, 401, 403 -> Kind.PROMPT;
        default -> reply.isMissing() ? Kind.LIKE_UNKNOWN : Kind.ERROR;
      };
    }
    if (reply.redirectsToItself(url)) {
      return Kind.ERROR;
    }
    if (reply.redirectsTo(unknown.location())) {
      return Kind.LIKE_UNKNOWN;
    }
    return reply.leaves(url) ? Kind.OTHER_SITE : Kind.OWN_PAGE;
  }
}

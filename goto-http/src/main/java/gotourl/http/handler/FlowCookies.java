package gotourl.http.handler;

import gotourl.http.message.Header;
import gotourl.http.message.Request;
import gotourl.outbound.oidc.SignInFlow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Keeps each of a browser's {@link SignInFlow}s in a cookie of its own, so that several tabs can
 * sign in at once. The cookies are {@code Lax}, because the browser must send them when it comes
 * back from the provider.
 */
record FlowCookies(SessionCookies cookies) {

  private static final int MAX_FLOWS = 10;

  /** Fits two flows with the longest path, and the 8 KB that nginx allows for all cookies. */
  private static final int MAX_LENGTH = 7_200;

  /** A flow, and the suffix of its cookie's name. */
  record Stored(String suffix, SignInFlow flow) {}

  /** Returns the headers that store a flow, and that remove the oldest ones to make room for it. */
  List<Header> add(Request request, SignInFlow flow) {
    String value = flow.cookie();
    String suffix = SessionCookies.FLOW + "-" + flow.id();
    List<Header> headers = new ArrayList<>();
    headers.add(cookies.setLaxCookie(request, suffix, value, SignInFlow.LIFE));
    int count = 1;
    int length = value.length();
    for (Stored older : newestFirst(request)) {
      count++;
      length += older.flow.cookie().length();
      if (count > MAX_FLOWS || length > MAX_LENGTH) {
        headers.add(remove(request, older));
      }
    }
    return headers;
  }

  /** Returns the flow that a callback's {@code state} parameter belongs to. */
  Optional<Stored> find(Request request, String state) {
    return newestFirst(request).stream().filter(each -> each.flow.hasState(state)).findAny();
  }

  Header remove(Request request, Stored stored) {
    return cookies.setLaxCookie(request, stored.suffix, "", Duration.ZERO);
  }

  private List<Stored> newestFirst(Request request) {
    return cookies.bySuffix(request).entrySet().stream()
        .filter(cookie -> cookie.getKey().matches(SessionCookies.FLOW + "(-[\\w-]+)?"))
        .flatMap(cookie ->
            SignInFlow.parse(cookie.getValue()).stream()
                .map(flow -> new Stored(cookie.getKey(), flow)))
        .sorted(Comparator.comparing((Stored each) -> each.flow.expires()).reversed())
        .toList();
  }
}

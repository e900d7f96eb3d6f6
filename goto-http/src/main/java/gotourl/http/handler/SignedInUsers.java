package gotourl.http.handler;

import gotourl.access.RemoteUser;
import gotourl.access.Scope;
import gotourl.api.Api;
import gotourl.api.access.Presented;
import gotourl.api.endpoint.CallerAccess;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.page.Site;
import gotourl.link.UnreachableException;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.LinkSuggestions;
import gotourl.link.url.BaseUrl;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives signed-in users their own version of a response that anyone may request. */
final class SignedInUsers {

  /**
   * The limit on concurrent responses, which keeps suggestions from crowding out other searches.
   */
  private static final int MAX_TASKS = 6;

  /**
   * What a signed-in user may do in one domain.
   *
   * @param links the links that the user may see, or empty if the user lacks the read scope
   */
  record User(boolean mayCreate, Optional<LinkSuggestions> links) {}

  private final Site site;
  private final @Nullable Api api;
  private final @Nullable SessionCookies cookies;
  private final BlockingTasks tasks =
      new BlockingTasks("goto-suggest", MAX_TASKS, StandardResponses.BUSY);

  /** Creates an instance. If {@code api} is {@code null}, every visitor is anonymous. */
  SignedInUsers(@Nullable Api api, BaseUrl base, Site site) {
    this.site = site;
    this.api = api;
    this.cookies = api == null ? null : new SessionCookies(api.callers().sessions(), base);
  }

  /**
   * Responds to a request.
   *
   * @param personal builds the response for a user who has access to the domain, and may block
   * @param anonymous the response for everyone else. Users get it too while the server is busy or
   *     its database is unreachable, and on networks that may not manage links.
   */
  HandlerResult answer(
      Request request, NamedDomain domain, Function<User, Response> personal, Response anonymous) {
    if (api == null || cookies == null || !site.allowsManagement(request)) {
      return anonymous;
    }
    String authorization = request.header(HttpHeaderNames.AUTHORIZATION);
    String session = cookies.token(request);
    Optional<RemoteUser> proxyUser = cookies.user(request);
    if (authorization.isEmpty() && session.isEmpty() && proxyUser.isEmpty()) {
      return anonymous;
    }
    return tasks.start(
        () -> {
          try {
            return api.callers()
                .identify(new Presented(Presented.keyIn(authorization), session, proxyUser))
                .reader()
                .map(api::accessOf)
                .filter(access -> access.seesDomain(domain))
                .map(access -> personal.apply(user(access, domain)))
                .orElse(anonymous);
          } catch (UnreachableException _) {
            return anonymous;
          }
        },
        anonymous);
  }

  private static User user(CallerAccess access, NamedDomain domain) {
    return new User(
        access.allows(Scope.CREATE),
        access.mayRead()
            ? Optional.of(new LinkSuggestions(access.links(), domain))
            : Optional.empty());
  }
}

package gotourl.http.redirect;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import gotourl.http.page.OfficeCheck;
import gotourl.link.Link;

/**
 * Replaces a redirect with the preview page if the domain option {@code previewOutside} says so.
 */
final class RequiredPreview {

  private final DomainResolver domainResolver;
  private final PreviewPage page;
  private final Status defaultStatus;

  RequiredPreview(DomainResolver domainResolver, PreviewPage page, Status defaultStatus) {
    this.domainResolver = domainResolver;
    this.page = page;
    this.defaultStatus = defaultStatus;
  }

  boolean appliesTo(Request request, Link link, String target) {
    return domainResolver
        .domains()
        .requiresPreview(domainResolver.of(request).number(), link.key().domain(), target);
  }

  /**
   * Returns the redirect, or the preview page if a domain requires it. That page is the visit, and
   * links straight to the target, so there is no second request that could be used to skip it.
   */
  HandlerResult.Now answer(Request request, Link link, HandlerResult.Redirect redirect) {
    if (!appliesTo(request, link, redirect.target())) {
      return redirect;
    }
    // Office would follow the redirect itself, and open the target in the browser.
    if (OfficeCheck.matches(request)) {
      return OfficeCheck.answer(request);
    }
    Response response =
        request.prefersHtml() ? page.answer(request, link, redirect.target()) : uncached(redirect);
    return response.clicked(redirect.clicked());
  }

  /** Returns the redirect for a program, which a cache must not give to a browser. */
  private Response uncached(HandlerResult.Redirect redirect) {
    return Response.empty(redirect.toResponse(defaultStatus).status())
        .with("Location", redirect.target())
        .with("Cache-Control", "no-store");
  }
}

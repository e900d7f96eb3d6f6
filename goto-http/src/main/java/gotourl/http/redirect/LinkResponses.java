package gotourl.http.redirect;

import gotourl.http.limit.PasswordAttemptLimiter;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.HandlerResult.ClickedLink;
import gotourl.http.message.Request;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.http.page.OfficeCheck;
import gotourl.http.page.Site;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkStore.UsedUp;
import gotourl.link.LinkStore.VisitCounted;
import gotourl.link.ShortUrls;
import gotourl.link.domain.NamedDomain;
import gotourl.link.redirect.InactiveReason;
import gotourl.link.redirect.Redirector;
import gotourl.link.redirect.Redirector.Allowed;
import gotourl.link.redirect.Redirector.Charge;
import gotourl.link.redirect.Redirector.Decision;
import gotourl.link.redirect.Redirector.Ended;
import gotourl.link.redirect.Redirector.Follow;
import gotourl.link.redirect.Redirector.FollowWithSettings;
import gotourl.link.redirect.Redirector.Locked;
import gotourl.link.service.CodeResolver.Match;
import gotourl.link.service.CodeResolver.Miss;
import gotourl.visitor.Visitor;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;

/** Responds to a visit to a link, with a redirect, a preview or a form. */
final class LinkResponses {

  private final LinkStore store;
  private final Redirector redirector;
  private final RedirectBuilder redirects;
  private final PreviewPage preview;
  private final RequiredPreview requiredPreview;
  private final SocialPreviewPage socialPreview;
  private final PasswordChallenge passwordChallenge;
  private final MissResponses misses;

  LinkResponses(
      LinkStore store,
      RedirectServices services,
      RedirectHandler.Options options,
      ShortUrls urls,
      Site site,
      MissResponses misses) {
    this.store = store;
    this.redirector = services.redirector();
    this.redirects = new RedirectBuilder(options.status());
    this.preview = new PreviewPage(urls, site, options.abuseContact());
    this.requiredPreview =
        new RequiredPreview(new DomainResolver(store.domains()), preview, options.status());
    this.socialPreview = new SocialPreviewPage(urls, site);
    this.passwordChallenge =
        new PasswordChallenge(
            services.passwords(), new PasswordAttemptLimiter(System::nanoTime), site);
    this.misses = misses;
  }

  HandlerResult answer(Request request, NamedDomain domain, Match match, Decision decision) {
    return switch (decision) {
      case Allowed allowed -> allowed(request, domain, match, allowed);
      case Ended ended -> ended(request, domain, match, ended.target());
      case InactiveReason reason -> misses.inactive(request, domain, match, reason);
    };
  }

  private HandlerResult allowed(
      Request request, NamedDomain domain, Match match, Allowed decision) {
    Link link = match.link();
    if (!match.isPreview() && request.isGetOrHead() && SocialPreviewPage.isFor(link, request)) {
      // This is a click by a bot, but it needs no password and never uses up a visit.
      return socialPreview
          .answer(request, link, match.suffix(), decision.target())
          .clicked(RedirectBuilder.clicked(link, decision));
    }
    return switch (decision) {
      case Follow(String target) ->
          follow(request, match, RedirectBuilder.plain(link, target), redirects.defaultStatus());
      case FollowWithSettings settings -> follow(request, match, settings);
      case Charge(FollowWithSettings settings) ->
          needsConfirmation(request, link, settings.target(), match.isPreview())
              ? confirm(request, domain, match, settings)
              : countVisit(request, domain, match, follow(request, match, settings));
      case Locked locked ->
          passwordChallenge.answer(request, locked, () -> unlocked(request, domain, match, locked));
    };
  }

  /**
   * Returns whether only a POST may use one of the link's visits and see its target. No request
   * sees the target of a limited link without using a visit, so this applies to every request that
   * must not use one: previews, HEAD requests and crawlers. A domain's preview page counts as a
   * preview, but programs never get it.
   */
  boolean needsConfirmation(Request request, Link link, String target, boolean isPreview) {
    return link.settings().requiresConfirmation()
        || (link.settings().hasVisitLimit()
            && (isPreview
                || request.isHead()
                || Visitor.isCrawler(request.header(HttpHeaderNames.USER_AGENT))
                || (requiredPreview.appliesTo(request, link, target) && request.prefersHtml())));
  }

  /** Asks for a POST. Every POST counts as a visit and a click, even if a bot sends it. */
  private HandlerResult confirm(
      Request request, NamedDomain domain, Match match, FollowWithSettings decision) {
    if (OfficeCheck.matches(request)) {
      return OfficeCheck.answer(request);
    }
    if (!HttpMethod.POST.equals(request.method())) {
      // A link checker or a chat app must not report an error for a link that redirects programs.
      boolean refusesPrograms = match.isPreview() || match.link().settings().requiresConfirmation();
      return passwordChallenge.askToConfirm(
          request, match.link().settings().maxVisits(), refusesPrograms);
    }
    ClickedLink clicked = RedirectBuilder.clicked(match.link(), decision);
    return useVisit(
        request,
        domain,
        match,
        match.isPreview()
            ? preview
                .answer(request, match.link(), decision.target())
                .clicked(clicked.withReferrer(PasswordChallenge.referrer(request)))
            : proceed(request, match, decision, clicked));
  }

  /** Returns the response to a correct password. */
  private HandlerResult unlocked(Request request, NamedDomain domain, Match match, Locked locked) {
    FollowWithSettings decision = locked.unlocked();
    if (needsConfirmation(request, match.link(), decision.target(), match.isPreview())) {
      return confirm(request, domain, match, decision);
    }
    HandlerResult.Now response =
        proceed(request, match, decision, RedirectBuilder.clicked(match.link(), decision));
    return locked.isCharged() ? countVisit(request, domain, match, response) : response;
  }

  /** Redirects to a link's expired URL. A POST may be the form of a link that has just ended. */
  private HandlerResult ended(Request request, NamedDomain domain, Match match, String target) {
    return request.isGetOrHead() || HttpMethod.POST.equals(request.method())
        ? proceed(
            request,
            match,
            new FollowWithSettings(target, 0, Status.FOUND.code(), 0, false),
            MissResponses.inactiveVisit(domain, match))
        : StandardResponses.READ_ONLY;
  }

  private HandlerResult.Now follow(Request request, Match match, FollowWithSettings decision) {
    return follow(
        request, match, redirects.withSettings(match.link(), decision), redirects.status(decision));
  }

  /**
   * Rejects methods other than GET and HEAD unless the status is 307 or 308, the only redirects
   * that preserve the method.
   */
  private HandlerResult.Now follow(
      Request request, Match match, HandlerResult.Redirect redirect, Status status) {
    if (!request.isGetOrHead() && (match.isPreview() || !status.keepsMethod())) {
      return StandardResponses.READ_ONLY;
    }
    return match.isPreview()
        ? preview.answer(request, match.link(), redirect.target())
        : requiredPreview.answer(request, match.link(), redirect);
  }

  /**
   * Leads a visitor to the target. After a form submission, the browser must fetch the target with
   * GET so that it does not forward the password. A redirect cannot be used for this, because the
   * form page's {@code form-action 'self'} policy also blocks redirects to other sites.
   */
  private HandlerResult.Now proceed(
      Request request, Match match, FollowWithSettings decision, ClickedLink clicked) {
    Link link = match.link();
    if (match.isPreview()) {
      return preview.answer(request, link, decision.target());
    }
    if (request.isGetOrHead()) {
      return requiredPreview.answer(request, link, redirects.withSettings(decision, clicked));
    }
    HandlerResult.Redirect redirect =
        redirects.withSettings(
            decision.withStatus(Status.SEE_OTHER.code()),
            clicked.withReferrer(PasswordChallenge.referrer(request)));
    return request.prefersHtml() && !requiredPreview.appliesTo(request, link, decision.target())
        ? passwordChallenge.continueTo(request, redirect)
        : requiredPreview.answer(request, link, redirect);
  }

  /** Counts a visit toward the link's limit, unless the request is refused or simulated. */
  private HandlerResult countVisit(
      Request request, NamedDomain domain, Match match, HandlerResult.Now response) {
    if (OfficeCheck.matches(request)) {
      return OfficeCheck.answer(request);
    }
    return response == StandardResponses.READ_ONLY || request.isSimulated()
        ? response
        : useVisit(request, domain, match, response);
  }

  /** Responds once a visit is saved. Another visitor may have taken the last one by now. */
  private HandlerResult useVisit(
      Request request, NamedDomain domain, Match match, HandlerResult.Now response) {
    return new HandlerResult.Later<>(
        store.countVisit(match.link().key(), match.link().number()),
        charged ->
            switch (charged) {
              case VisitCounted _ -> response;
              case UsedUp _ ->
                  answer(
                      request,
                      domain,
                      match,
                      redirector.decideInactive(
                          match.link(), match.suffix(), InactiveReason.USED_UP));
              case Missing _ -> misses.unknown(request, domain, Miss.UNKNOWN_CODE);
              case Unsaved unsaved -> StandardResponses.visitNotCounted(unsaved).plain();
            });
  }
}

package gotourl.http.redirect;

import gotourl.http.limit.PasswordAttemptLimiter;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.http.page.OfficeCheck;
import gotourl.http.page.Site;
import gotourl.link.CodeResolver.Match;
import gotourl.link.CodeResolver.Miss;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkStore.UsedUp;
import gotourl.link.LinkStore.VisitCounted;
import gotourl.link.ShortUrls;
import gotourl.link.domain.NamedDomain;
import gotourl.link.redirect.InactiveReason;
import gotourl.link.redirect.Redirector.Allowed;
import gotourl.link.redirect.Redirector.Charge;
import gotourl.link.redirect.Redirector.Follow;
import gotourl.link.redirect.Redirector.FollowWithSettings;
import gotourl.link.redirect.Redirector.Locked;

/** Responds to a visit that a link allows, with a redirect, a preview or a password form. */
final class LinkResponses {

  private final LinkStore store;
  private final RedirectBuilder redirects;
  private final PreviewPage preview;
  private final RequiredPreview requiredPreview;
  private final SocialPreviewPage socialPreview;
  private final PasswordChallenge passwordChallenge;
  private final UncountedVisits uncounted;
  private final MissResponses misses;

  LinkResponses(
      LinkStore store,
      RedirectServices services,
      RedirectHandler.Options options,
      ShortUrls urls,
      Site site,
      MissResponses misses) {
    this.store = store;
    this.redirects = new RedirectBuilder(options.status());
    this.preview = new PreviewPage(urls, site, options.abuseContact());
    this.requiredPreview =
        new RequiredPreview(new DomainResolver(store.domains()), preview, options.status());
    this.socialPreview = new SocialPreviewPage(urls, site);
    this.passwordChallenge =
        new PasswordChallenge(
            services.passwords(), new PasswordAttemptLimiter(System::nanoTime), site);
    this.uncounted = new UncountedVisits(options.freePreviews());
    this.misses = misses;
  }

  HandlerResult answer(Request request, NamedDomain domain, Match match, Allowed decision) {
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
          countVisit(request, domain, match, follow(request, match, settings));
      case Locked locked ->
          passwordChallenge.answer(
              request,
              locked,
              () -> {
                HandlerResult.Now response = unlocked(request, match, locked.unlocked());
                return locked.isCharged() ? countVisit(request, domain, match, response) : response;
              });
    };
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
   * Returns the response to a correct password. After a form submission, the browser must fetch the
   * target with GET so that it does not forward the password. A redirect cannot be used for this,
   * because the form page's {@code form-action 'self'} policy also blocks redirects to other sites.
   */
  private HandlerResult.Now unlocked(Request request, Match match, FollowWithSettings decision) {
    Link link = match.link();
    if (match.isPreview()) {
      return preview.answer(request, link, decision.target());
    }
    if (request.isGetOrHead()) {
      return requiredPreview.answer(request, link, redirects.withSettings(link, decision));
    }
    HandlerResult.Redirect redirect =
        redirects.withSettings(
            decision.withStatus(Status.SEE_OTHER.code()),
            RedirectBuilder.clicked(link, decision)
                .withReferrer(PasswordChallenge.referrer(request)));
    return request.prefersHtml() && !requiredPreview.appliesTo(request, link, redirect)
        ? passwordChallenge.continueTo(request, redirect)
        : requiredPreview.answer(request, link, redirect);
  }

  /** Counts a visit toward the link's limit. Another visitor may have taken the last one by now. */
  private HandlerResult countVisit(
      Request request, NamedDomain domain, Match match, HandlerResult.Now response) {
    if (OfficeCheck.matches(request)) {
      return OfficeCheck.answer(request);
    }
    if (match.isPreview()
        || response == StandardResponses.READ_ONLY
        || uncounted.includes(request)) {
      return response;
    }
    return new HandlerResult.Later<>(
        store.countVisit(match.link().key(), match.link().number()),
        charged ->
            switch (charged) {
              case VisitCounted _ -> response;
              case UsedUp _ -> misses.inactive(request, domain, match, InactiveReason.USED_UP);
              case Missing _ -> misses.unknown(request, domain, Miss.UNKNOWN_CODE);
              case Unsaved unsaved -> StandardResponses.visitNotCounted(unsaved).plain();
            });
  }
}

package gotourl.http.handler;

import gotourl.http.message.StandardResponses;
import gotourl.http.message.StandardResponses.Notice;
import gotourl.http.message.Status;
import gotourl.http.redirect.RedirectHandler;
import gotourl.link.DomainRules;
import gotourl.link.Domains;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.url.BaseUrl;
import java.util.Optional;

/**
 * Keeps anonymous visitors from taking URLs that a domain answers without having a link for them.
 */
record StrangerCodes(Domains domains, BaseUrl base, RedirectHandler redirects) {

  private static final Notice FORWARDED =
      new Notice(
          Status.CONFLICT,
          "This server forwards unknown short codes to another site, so you must sign in to choose one. Leave the short code empty to get a generated one.");

  /** Returns why a stranger cannot have this valid custom code in the default domain. */
  Optional<Notice> refusal(String code) {
    DomainList all = domains.current();
    if (!(LinkKey.parse(all.ofDefault().domain(), code) instanceof LinkKey.Valid(LinkKey key))) {
      return Optional.empty();
    }
    if (key.resemblesSiteFile()) {
      return Optional.of(StandardResponses.of(new LinkStore.Reserved(key)));
    }
    return all.all().stream()
        .filter(each -> each.isDefault() || DomainRules.borrows(all, each.number(), base))
        .flatMap(each -> redirects.fallbackTemplate(each).stream())
        .findAny()
        .map(_ -> FORWARDED);
  }
}

package gotourl.api;

import gotourl.access.AccessServices;
import gotourl.access.Scope;
import gotourl.api.message.ApiResponse;
import gotourl.api.server.Features;
import gotourl.api.server.ServerReport;
import gotourl.click.ClickStore;
import gotourl.link.code.LinkKey;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.Ranking;
import gotourl.link.redirect.Explainer;
import gotourl.link.redirect.Redirector;
import gotourl.link.rule.KnownPlaces;
import gotourl.link.service.AutoTitles;
import gotourl.link.service.IdempotentCreation;
import gotourl.link.service.LinkService;
import gotourl.link.service.QuickLinkPasswords;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.FakeOutbound;
import gotourl.support.KnownSecrets;
import gotourl.support.MemoryAuditEvents;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.TestWebhooks;
import gotourl.transfer.Jobs;
import gotourl.transfer.Transfer;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.ShareSalt;
import gotourl.visitor.VisitorFactory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Runs the API on an in-memory store, without HTTP. */
final class TestApi {

  final MemoryStore store = new MemoryStore();
  final KnownSecrets secrets = new KnownSecrets();
  final String admin = secrets.of(Scope.ADMIN);
  private final Api api;

  private static final ServerReport REPORT =
      new ServerReport(
          "Goto",
          "1",
          "http://goto.example",
          Instant.EPOCH,
          List.of(),
          List.of(),
          List.of(),
          "/data",
          null,
          null,
          List.of());

  /** The directory for jobs. It does not exist, because these tests start no job. */
  private static final Path NO_DIRECTORY = Path.of("no-directory");

  TestApi() {
    this(new MemoryClicks());
  }

  TestApi(ClickStore clicks) {
    this(clicks, new FakeOutbound());
  }

  TestApi(ClickStore clicks, FakeOutbound outbound) {
    this(clicks, Ranking::exact, outbound);
  }

  TestApi(ClickStore clicks, Function<LinkClicks, Ranking> ranking, FakeOutbound outbound) {
    BaseUrl base = BaseUrl.parse("goto.example");
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(base, Set.of()));
    Shortener shortener = new Shortener(store, policy, new Shortener.Options(7, false));
    AccessServices made =
        new AccessServices(new MemoryCredentials(), InstantSource.system(), new SecureRandom());
    Explainer explainer =
        new Explainer(
            new Redirector(policy, InstantSource.system(), store::visits),
            new VisitorFactory(CountryLookup.UNKNOWN, ShareSalt.random()));
    api =
        new Api(
            secrets,
            made,
            shortener,
            new LinkService(store, store, policy, AutoTitles.OFF, outbound),
            clicks,
            ranking,
            new IdempotentCreation(store),
            explainer,
            QuickLinkPasswords.create(),
            new Transfer(store, new MemoryCredentials(), policy, base),
            new Jobs(NO_DIRECTORY, InstantSource.system()),
            new MemoryAuditEvents().log(InstantSource.system()),
            new TestWebhooks().of(store, base),
            Optional.empty(),
            () -> REPORT,
            new Features(
                true,
                KnownPlaces.NONE,
                CountryLookup.UNKNOWN,
                outbound,
                outbound.isEnabled(),
                false,
                false),
            null,
            base);
  }

  void link(String code, String target) {
    var _ = store.add(LinkKey.ofStored(store.domain(), code), target);
  }

  ApiResponse answer(TestCall call) {
    return api.handle(call);
  }

  /** Sends the request with an admin API key. */
  ApiResponse admin(TestCall call) {
    return answer(call.header("Authorization", "Bearer " + admin));
  }
}

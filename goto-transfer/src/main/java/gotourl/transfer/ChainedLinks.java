package gotourl.transfer;

import static gotourl.concurrent.Blocking.await;

import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.rule.Rule;
import gotourl.link.service.CodeResolver;
import gotourl.link.service.CodeResolver.Match;
import gotourl.link.url.LinkReference;
import gotourl.link.url.PathSuffix;
import gotourl.link.url.UrlPolicy;
import gotourl.transfer.LinkValidator.Valid;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Imports links whose target is another short link of this server. Such a link keeps its target, as
 * in the source, so visitors pass through both links and the restrictions of both apply. It is
 * saved once its chain is known to leave this server, which may depend on later rows.
 */
final class ChainedLinks {

  /** The most short links after the imported one. Browsers give up after about 20 redirects. */
  private static final int MAX_HOPS = 10;

  /** The limit on lookups for one row, whose chain can branch at every redirect rule. */
  private static final int MAX_LOOKUPS = 200;

  /** The heap limit for waiting rows, enough for about 10,000. Further ones are refused. */
  private static final int MAX_BYTES = 8 << 20;

  private record Waiting(Valid link, Runnable save, Runnable refuse) {}

  private final LinkStore store;
  private final UrlPolicy policy;
  private final ImportDomains domains;
  private final ImportPipeline pipeline;

  private List<Waiting> waiting = new ArrayList<>();
  private int bytes;
  private int lookups;

  ChainedLinks(LinkStore store, UrlPolicy policy, ImportDomains domains, ImportPipeline pipeline) {
    this.store = store;
    this.policy = policy;
    this.domains = domains;
    this.pipeline = pipeline;
  }

  /** Runs one of the actions, now or in {@link #finish}. They may hold two copies of the link. */
  void add(Valid link, Runnable save, Runnable refuse) {
    int size = 3 * link.content().footprint();
    if (isSafe(link)) {
      save.run();
    } else if (bytes + size > MAX_BYTES) {
      refuse.run();
    } else {
      bytes += size;
      waiting.add(new Waiting(link, save, refuse));
    }
  }

  /** Saves the waiting rows whose chains now end, and refuses the others. */
  void finish() {
    for (int pass = 0; pass < MAX_HOPS && !waiting.isEmpty(); pass++) {
      pipeline.settleAll();
      List<Waiting> rows = waiting;
      waiting = new ArrayList<>();
      bytes = 0;
      rows.forEach(row -> add(row.link, row.save, row.refuse));
      if (waiting.size() == rows.size()) {
        break;
      }
    }
    waiting.forEach(row -> row.refuse.run());
    waiting.clear();
  }

  private boolean isSafe(Valid link) {
    lookups = 0;
    return leavesServer(link, link.content(), PathSuffix.NONE, 0);
  }

  private boolean leavesServer(Valid row, LinkContent content, PathSuffix suffix, int hops) {
    LinkSettings settings = content.settings();
    boolean appends = !suffix.isEmpty() && settings.extraPath() == LinkSettings.ExtraPath.APPEND;
    Stream<String> targets =
        Stream.concat(
                Stream.of(content.target()), settings.rules().rules().stream().map(Rule::target))
            .filter(this::isOwn)
            .map(url -> appends ? Objects.requireNonNull(suffix.appendTo(url)) : url);
    // A visitor chooses where a template leads, so no chain through one can be checked.
    return settings.template().filter(template -> isOwn(template.directory())).isEmpty()
        && Stream.concat(targets, settings.expiredUrl().filter(this::isOwn).stream())
            .allMatch(url -> hops < MAX_HOPS && ++lookups <= MAX_LOOKUPS && follow(row, url, hops));
  }

  private boolean isOwn(String url) {
    return policy.recheck(url) instanceof UrlPolicy.Refused(_, UrlPolicy.Fault fault)
        && fault == UrlPolicy.Fault.LOOP;
  }

  private boolean follow(Valid row, String url, int hops) {
    LinkReference reference = LinkReference.parse(url, policy.base().path());
    NamedDomain domain = domains.serving(reference.site().map(site -> site.host()).orElse(""));
    String path = reference.code();
    if (LinkKey.parse(domain.domain(), path) instanceof LinkKey.Valid(LinkKey key)) {
      if (isServedBy(row, key)) {
        return false;
      }
      pipeline.settle(key);
    }
    CodeResolver resolver = new CodeResolver(store, policy.base());
    CodeResolver.Result result = await(resolver.complete(resolver.resolve(domain.domain(), path)));
    return result instanceof Match match
        && !match.link().key().equals(row.key())
        && !match.link().otherKeys().contains(row.key())
        && leavesServer(row, match.link().content(), match.suffix(), hops + 1);
  }

  /** Returns whether a request for this code would come back to the row's own link. */
  private static boolean isServedBy(Valid row, LinkKey key) {
    return key.equals(row.key())
        || (key.domain() == row.key().domain()
            && row.content().settings().takesPaths()
            && key.code().startsWith(row.key().code() + "/"));
  }
}

package gotourl.support;

import gotourl.link.AddOptions;
import gotourl.link.DeletedRow;
import gotourl.link.DeletedRowStore;
import gotourl.link.DocumentStore;
import gotourl.link.Domains;
import gotourl.link.ExternalId;
import gotourl.link.IdempotencyKey;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.ReuseRule;
import gotourl.link.TagStore;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** A store that delegates every call, so that a test can override single methods. */
public class ForwardingStore implements LinkStore {

  private final LinkStore store;

  public ForwardingStore(LinkStore store) {
    this.store = store;
  }

  /**
   * Wraps a store so that it behaves as if its links were in a remote database: the synchronous
   * {@code peek} always reports a cache miss, and asynchronous lookups complete on another thread.
   */
  public static LinkStore elsewhere(LinkStore store) {
    return new ForwardingStore(store) {
      @Override
      public boolean isLocal() {
        return false;
      }

      @Override
      public Peek peek(LinkKey key) {
        return Peek.Elsewhere.ELSEWHERE;
      }

      @Override
      public CompletionStage<Optional<Link>> find(LinkKey key) {
        return CompletableFuture.supplyAsync(() -> store.find(key).toCompletableFuture().join());
      }
    };
  }

  @Override
  public DomainKey domain() {
    return store.domain();
  }

  @Override
  public Domains domains() {
    return store.domains();
  }

  @Override
  public CompletionStage<Optional<Link>> find(long number) {
    return store.find(number);
  }

  @Override
  public CompletionStage<Boolean> hasDeletedPrivateLinks() {
    return store.hasDeletedPrivateLinks();
  }

  @Override
  public CompletionStage<Optional<Link>> find(ExternalId id) {
    return store.find(id);
  }

  @Override
  public CompletionStage<OptionalLong> findHeir(long deletedCode) {
    return store.findHeir(deletedCode);
  }

  @Override
  public PendingPage deletedHistory(long deletedCode) {
    return store.deletedHistory(deletedCode);
  }

  @Override
  public Generator generator() {
    return store.generator();
  }

  @Override
  public CompletionStage<Adopted> adopt(Generator generator) {
    return store.adopt(generator);
  }

  @Override
  public CompletionStage<Optional<Link>> findLatest(LinkKey key) {
    return store.findLatest(key);
  }

  @Override
  public boolean isLocal() {
    return store.isLocal();
  }

  @Override
  public boolean isReady() {
    return store.isReady();
  }

  @Override
  public Instant now() {
    return store.now();
  }

  @Override
  public byte[] secret() {
    return store.secret();
  }

  @Override
  public Peek peekSimilar(LinkKey key) {
    return store.peekSimilar(key);
  }

  @Override
  public CompletionStage<Optional<Link>> findSimilar(LinkKey key) {
    return store.findSimilar(key);
  }

  @Override
  public CompletionStage<List<Link>> findSpellings(LinkKey key) {
    return store.findSpellings(key);
  }

  @Override
  public Peek peek(LinkKey key) {
    return store.peek(key);
  }

  @Override
  public CompletionStage<Moved> move(
      LinkKey key, int version, LinkKey to, LinkContent draft, boolean redirectsOldCode) {
    return store.move(key, version, to, draft, redirectsOldCode);
  }

  @Override
  public CompletionStage<Optional<Link>> find(LinkKey key) {
    return store.find(key);
  }

  @Override
  public CompletionStage<Added> add(LinkKey key, LinkContent draft, AddOptions options) {
    return store.add(key, draft, options);
  }

  @Override
  public Reuse reuse() {
    return store.reuse();
  }

  @Override
  public CompletionStage<Optional<Link>> findReusable(
      int domain, LinkContent content, ReuseRule rule) {
    return store.findReusable(domain, content, rule);
  }

  @Override
  public CompletionStage<Recalled> recall(IdempotencyKey retry) {
    return store.recall(retry);
  }

  @Override
  public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent draft) {
    return store.replace(key, version, draft);
  }

  @Override
  public CompletionStage<Removed> remove(LinkKey key, int version, List<DeletedRow> rows) {
    return store.remove(key, version, rows);
  }

  @Override
  public CompletionStage<Charged> countVisits(LinkKey key, long number, int count) {
    return store.countVisits(key, number, count);
  }

  @Override
  public int visits(long number) {
    return store.visits(number);
  }

  @Override
  public CompletionStage<Removed> purge(LinkKey key, int version) {
    return store.purge(key, version);
  }

  @Override
  public CompletionStage<Claimed> claim(int sequence, long floor, int count) {
    return store.claim(sequence, floor, count);
  }

  @Override
  public CompletionStage<Claimed> release(int sequence, long next, long claimedEnd) {
    return store.release(sequence, next, claimedEnd);
  }

  @Override
  public PendingPage list(ListRequest listing) {
    return store.list(listing);
  }

  @Override
  public PendingPage history(LinkKey key) {
    return store.history(key);
  }

  @Override
  public PendingPage earlier(Map<LinkKey, Integer> versions) {
    return store.earlier(versions);
  }

  @Override
  public boolean hasCrawlable(int ofDomain) {
    return store.hasCrawlable(ofDomain);
  }

  @Override
  public Stream<Link> crawlable(int ofDomain) {
    return store.crawlable(ofDomain);
  }

  @Override
  public DocumentStore documents() {
    return store.documents();
  }

  @Override
  public DeletedRowStore deletedRows() {
    return store.deletedRows();
  }

  @Override
  public TagStore tags() {
    return store.tags();
  }

  @Override
  public long size() {
    return store.size();
  }

  @Override
  public long nextNumber() {
    return store.nextNumber();
  }

  @Override
  public void close() {
    store.close();
  }
}

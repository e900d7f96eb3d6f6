package gotourl.webhook;

import gotourl.link.AddOptions;
import gotourl.link.DocumentStore;
import gotourl.link.Domains;
import gotourl.link.IdempotencyKey;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.TagStore;
import gotourl.link.code.CodeBatch;
import gotourl.link.code.DomainKey;
import gotourl.link.code.Key;
import gotourl.link.code.KeyGenerator.Generator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Passes every call on to another store, except for the default methods that only call others. */
abstract class ForwardingLinkStore implements LinkStore {
  private final LinkStore store;

  ForwardingLinkStore(LinkStore store) {
    this.store = store;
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
  public boolean isReady() {
    return store.isReady();
  }

  @Override
  public byte[] secret() {
    return store.secret();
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
  public Peek peek(Key key) {
    return store.peek(key);
  }

  @Override
  public Peek peekToRedirect(Key key) {
    return store.peekToRedirect(key);
  }

  @Override
  public void prefetch(CodeBatch codes) {
    store.prefetch(codes);
  }

  @Override
  public CompletionStage<Optional<Link>> find(Key key) {
    return store.find(key);
  }

  @Override
  public CompletionStage<Optional<Link>> find(long number) {
    return store.find(number);
  }

  @Override
  public CompletionStage<Optional<Link>> findLatest(Key key) {
    return store.findLatest(key);
  }

  @Override
  public Peek peekSimilar(Key key) {
    return store.peekSimilar(key);
  }

  @Override
  public CompletionStage<List<Link>> findSpellings(Key key) {
    return store.findSpellings(key);
  }

  @Override
  public CompletionStage<Optional<Link>> findSimilar(Key key) {
    return store.findSimilar(key);
  }

  @Override
  public Optional<Unsaved> unreadableReason(Key key) {
    return store.unreadableReason(key);
  }

  @Override
  public CompletionStage<Added> add(Key key, LinkContent content) {
    return store.add(key, content);
  }

  @Override
  public CompletionStage<Added> add(Key key, LinkContent content, AddOptions options) {
    return store.add(key, content, options);
  }

  @Override
  public Reuse reuse() {
    return store.reuse();
  }

  @Override
  public CompletionStage<List<Link>> findReusable(int domain, LinkContent content) {
    return store.findReusable(domain, content);
  }

  @Override
  public CompletionStage<Recalled> recall(IdempotencyKey idempotencyKey) {
    return store.recall(idempotencyKey);
  }

  @Override
  public CompletionStage<Replaced> replace(Key key, int version, LinkContent content) {
    return store.replace(key, version, content);
  }

  @Override
  public CompletionStage<Moved> move(
      Key key, int version, Key to, LinkContent content, boolean keepsAlias) {
    return store.move(key, version, to, content, keepsAlias);
  }

  @Override
  public CompletionStage<Removed> remove(Key key, int version) {
    return store.remove(key, version);
  }

  @Override
  public CompletionStage<Removed> purge(Key key, int version) {
    return store.purge(key, version);
  }

  @Override
  public CompletionStage<Charged> countVisit(Key key, long number) {
    return store.countVisit(key, number);
  }

  @Override
  public int visits(long number) {
    return store.visits(number);
  }

  @Override
  public CompletionStage<Claimed> claim(int sequence, long floor, int count) {
    return store.claim(sequence, floor, count);
  }

  @Override
  public Duration claimInterval() {
    return store.claimInterval();
  }

  @Override
  public CompletionStage<Claimed> release(int sequence, long next, long claimedEnd) {
    return store.release(sequence, next, claimedEnd);
  }

  @Override
  public PendingPage list(ListRequest request) {
    return store.list(request);
  }

  @Override
  public PendingPage history(Key key) {
    return store.history(key);
  }

  @Override
  public PendingPage earlier(Map<Key, Integer> versions) {
    return store.earlier(versions);
  }

  @Override
  public boolean hasCrawlable(int domain) {
    return store.hasCrawlable(domain);
  }

  @Override
  public Stream<Link> crawlable(int domain) {
    return store.crawlable(domain);
  }

  @Override
  public TagStore tags() {
    return store.tags();
  }

  @Override
  public DocumentStore documents() {
    return store.documents();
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

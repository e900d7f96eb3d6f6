package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static gotourl.support.SampleDomains.changeFallbacks;

import gotourl.access.ApiKey;
import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.link.AddOptions;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.Tags;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CrawlableIndexCheck;
import gotourl.support.RandomLinkContent;
import gotourl.support.TagCounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Runs batches of random operations on a store, and checks its state after a crash. The store must
 * contain everything that was acknowledged, plus at most a prefix of one unacknowledged batch.
 */
final class CrashOracle {

  private static final int KEYS = 12;
  private static final int SEQUENCE = 7;

  /** One in this many operations changes a credential. */
  private static final int CREDENTIAL_ODDS = 6;

  /** One in this many operations renames or deletes a tag. */
  private static final int TAG_ODDS = 15;

  /** One in this many new links is imported. */
  private static final int ORIGIN_ODDS = 4;

  /** One in this many operations creates or changes a domain. */
  private static final int DOMAIN_ODDS = 9;

  /** The number of different domain names. */
  private static final int DOMAINS = 3;

  /** The expected state of a link. The model also uses it for API keys, tags and domains. */
  private record State(LinkContent draft, int version, int visits) {

    State(LinkContent draft, int version) {
      this(draft, version, 0);
    }

    State replaced(LinkContent next) {
      return new State(next, version + 1, visits);
    }

    /** Counts a visit, unless the link has reached its visit limit. */
    State visited() {
      return visits < draft.settings().maxVisits() ? new State(draft, version, visits + 1) : this;
    }
  }

  private interface Operation {
    void apply(Map<String, State> model);
  }

  private final Random random;
  private Map<String, State> acknowledged = new HashMap<>();

  /**
   * The codes that the current batch adds or deletes. After the batch, such a code may belong to a
   * different link.
   */
  private final Set<String> reassignedCodes = new HashSet<>();

  /** The operations of the current batch, in order. */
  private List<Operation> inFlight = new ArrayList<>();

  /**
   * The batches that have failed since the last successful batch. The first few operations of one
   * failed batch may still have reached the disk.
   */
  private final List<List<Operation>> refused = new ArrayList<>();

  /** The code of each link number that the store has ever acknowledged. */
  private final Map<Long, String> numbers = new HashMap<>();

  /**
   * The start of the range of sequence numbers that the store reserved most recently for generating
   * codes. All lower numbers are used or abandoned.
   */
  private long claimedFirst;

  private long claimedEnd;
  private int targets;

  /** The prefix of API key names in the model, which keeps them apart from short codes. */
  private static final String SECRET = "#";

  /** The prefix of tag names in the model. */
  private static final String TAG = "!";

  /** The prefix of domain names in the model. */
  private static final String DOMAIN = "@";

  /** The hash of every API key that was ever submitted, by the name of its credential. */
  private final Map<String, SecretHash> secrets = new HashMap<>();

  /** The name of each credential number that the store has acknowledged. */
  private final Map<Integer, String> credentials = new HashMap<>();

  CrashOracle(Random random) {
    this.random = random;
  }

  /**
   * Returns a random origin for a new link. Most links count as created on this server. The others
   * count as imported, and bring their own link number, which may leave a gap in the numbering.
   */
  private ImportOrigin origin(EmbeddedStore store, LinkContent draft) {
    if (random.nextInt(ORIGIN_ODDS) != 0) {
      return ImportOrigin.LOCAL;
    }
    boolean isLimited = draft.settings().maxVisits() != LinkSettings.NO_VISIT_LIMIT;
    return new ImportOrigin(
        Math.max(ImportOrigin.NO_NUMBER, store.nextNumber() + random.nextInt(9) - 2),
        1 + random.nextInt(3),
        Optional.of(Instant.ofEpochMilli(random.nextLong(1L << 40))),
        Optional.empty(),
        isLimited ? random.nextInt(draft.settings().maxVisits() + 1) : 0);
  }

  /**
   * Submits some operations and saves them as one batch. Returns false if the store failed to save
   * any of them.
   */
  boolean batch(EmbeddedStore store) {
    List<CompletableFuture<?>> answers = new ArrayList<>();
    inFlight = new ArrayList<>();
    reassignedCodes.clear();
    List<NamedDomain> domains = store.domains().current().all();
    if (domains.size() > 1 && random.nextInt(DOMAIN_ODDS) == 0) {
      // A domain change can fill a whole batch in these tests. Submit it alone, because the model
      // assumes that operations that are submitted together are saved in one batch.
      answers.add(change(store, domains.get(1 + random.nextInt(domains.size() - 1))));
    } else {
      int count = 1 + random.nextInt(6);
      for (int i = 0; i < count; i++) {
        answers.add(submit(store));
      }
    }
    while (store.saveOnce()) {
      // Each call saves one batch. Repeat in case the operations did not all fit into the first.
    }
    boolean saved = true;
    for (CompletableFuture<?> answer : answers) {
      switch (answer.join()) {
        case LinkStore.Unsaved unsaved -> saved = false;
        case CredentialStore.Unsaved unsaved -> saved = false;
        case LinkStore.Saved(Link link) -> note(link);
        case CredentialStore.New(StoredCredential kept) -> note(kept.credential());
        case LinkStore.Range(long first, long end) when first < end -> {
          if (first < claimedEnd) {
            throw new AssertionError("number " + first + " was claimed before");
          }
          claimedFirst = first;
          claimedEnd = end;
        }
        default -> {}
      }
    }
    if (saved) {
      inFlight.forEach(operation -> operation.apply(acknowledged));
      refused.clear();
    } else {
      refused.add(inFlight);
    }
    return saved;
  }

  /** Runs some rounds of maintenance, and saves what each of them submits. */
  void maintain(EmbeddedStore store, int turns) {
    for (int turn = 0; turn < turns; turn++) {
      store.maintenance().maintainOnce();
      store.saveOnce();
    }
  }

  private void note(Link link) {
    String owner = numbers.putIfAbsent(link.number(), name(link.key()));
    if (owner != null && !owner.equals(name(link.key()))) {
      throw new AssertionError("number " + link.number() + " was used twice");
    }
  }

  private void note(Credential credential) {
    String owner = credentials.putIfAbsent(credential.number(), credential.name());
    if (owner != null) {
      throw new AssertionError("number " + credential.number() + " of credentials was used twice");
    }
  }

  private CompletableFuture<?> submit(EmbeddedStore store) {
    if (random.nextInt(CREDENTIAL_ODDS) == 0) {
      return submitAboutCredential(store);
    }
    if (random.nextInt(TAG_ODDS) == 0) {
      return submitAboutTag(store);
    }
    if (random.nextInt(DOMAIN_ODDS) == 0) {
      return createDomain(store);
    }
    LinkKey key = key(anyDomain(store), "k" + random.nextInt(KEYS));
    String code = name(key);
    String target = "http://t/" + targets++ + "x".repeat(random.nextInt(300));
    LinkContent untagged = draft(target);
    LinkContent draft =
        untagged.withMetadata(
            untagged
                .metadata()
                .withTags(random.nextBoolean() ? Tags.NONE : TagCounts.random(random)));
    return switch (random.nextInt(16)) {
      case 12, 13, 14, 15 -> countVisit(store, key);
      case 11 -> release(store);
      case 10 -> {
        reassignedCodes.add(code);
        inFlight.add(model -> model.remove(code));
        yield store.purge(key).toCompletableFuture();
      }
      case 0 -> store.claim(SEQUENCE, 0, 1 + random.nextInt(9)).toCompletableFuture();
      case 1, 2 -> {
        reassignedCodes.add(code);
        inFlight.add(model -> model.remove(code));
        yield store.remove(key, LinkStore.ANY_VERSION).toCompletableFuture();
      }
      case 3, 4, 5 -> {
        addNewTags(draft, model -> model.containsKey(code));
        inFlight.add(model -> model.computeIfPresent(code, (k, state) -> state.replaced(draft)));
        yield store.replace(key, LinkStore.ANY_VERSION, draft).toCompletableFuture();
      }
      default -> {
        reassignedCodes.add(code);
        addNewTags(draft, model -> !model.containsKey(code));
        ImportOrigin origin = origin(store, draft);
        inFlight.add(
            model -> model.putIfAbsent(code, new State(draft, origin.version(), origin.visits())));
        yield store.add(key, draft, AddOptions.from(origin)).toCompletableFuture();
      }
    };
  }

  /**
   * Counts a visit to the link. If the link does not exist, or the current batch may give its code
   * to another link, this method submits an unrelated operation instead: it claims a sequence
   * number.
   */
  private CompletableFuture<?> countVisit(EmbeddedStore store, LinkKey key) {
    if (reassignedCodes.contains(name(key))
        || !(store.peek(key) instanceof LinkStore.Peek.Found(Link link))) {
      return store.claim(SEQUENCE, 0, 1).toCompletableFuture();
    }
    inFlight.add(model -> model.computeIfPresent(name(key), (k, state) -> state.visited()));
    return store.countVisit(key, link.number()).toCompletableFuture();
  }

  private LinkContent draft(String target) {
    if (random.nextInt(3) > 0) {
      return LinkContent.to(target);
    }
    LinkContent any = RandomLinkContent.of(random, target);
    return random.nextBoolean()
        ? any
        : new LinkContent(
            target,
            any.settings().withMaxVisits(1 + random.nextInt(3)),
            any.metadata(),
            any.author());
  }

  /**
   * Adds a link's new tags to the model if the link will be saved. Each tag is a separate
   * operation, because the store writes the tags before the link.
   */
  private void addNewTags(LinkContent draft, Predicate<Map<String, State>> isSaved) {
    for (TagName name : draft.metadata().tags().names()) {
      inFlight.add(model -> {
        if (isSaved.test(model)) {
          model.putIfAbsent(TAG + name, new State(LinkContent.to(name.text()), 1));
        }
      });
    }
  }

  private CompletableFuture<?> submitAboutTag(EmbeddedStore store) {
    TagName from = TagCounts.name("t" + random.nextInt(5));
    if (random.nextInt(3) == 0) {
      inFlight.add(model -> {
        if (model.remove(TAG + from) != null) {
          retag(model, from, List.of());
        }
      });
      return store.tags().delete(from).toCompletableFuture();
    }
    TagName to = TagCounts.name("t" + random.nextInt(5));
    inFlight.add(model -> {
      if (model.containsKey(TAG + from) && !model.containsKey(TAG + to)) {
        model.remove(TAG + from);
        model.put(TAG + to, new State(LinkContent.to(to.text()), 1));
        retag(model, from, List.of(to));
      }
    });
    return store.tags().rename(from, to).toCompletableFuture();
  }

  private static void retag(Map<String, State> model, TagName from, List<TagName> to) {
    model.replaceAll((code, state) -> {
      List<TagName> names = new ArrayList<>(state.draft().metadata().tags().names());
      if (names.remove(from)) {
        names.addAll(to);
      }
      LinkMetadata metadata = state.draft().metadata().withTags(Tags.of(names));
      return new State(state.draft().withMetadata(metadata), state.version(), state.visits());
    });
  }

  /**
   * Returns a random domain that is already saved, because the store rejects a link whose domain is
   * not saved yet.
   */
  private DomainKey anyDomain(EmbeddedStore store) {
    List<NamedDomain> domains = store.domains().current().all();
    return domains.get(random.nextInt(domains.size())).domain();
  }

  private static String name(LinkKey key) {
    return key.domain() + "/" + key.code();
  }

  private CompletableFuture<?> createDomain(EmbeddedStore store) {
    String host = "d" + random.nextInt(DOMAINS);
    String target = "http://t/" + targets++;
    inFlight.add(model -> model.putIfAbsent(DOMAIN + host, new State(LinkContent.to(target), 1)));
    Fallbacks fallbacks = Fallbacks.NONE.withUnknown(Optional.of(target));
    return store.domains().create(host, random.nextBoolean(), fallbacks).toCompletableFuture();
  }

  private CompletableFuture<?> change(EmbeddedStore store, NamedDomain domain) {
    String target = "http://t/" + targets++;
    inFlight.add(model -> model.put(DOMAIN + domain.name(), new State(LinkContent.to(target), 1)));
    return changeFallbacks(
            store.domains(), domain.number(), old -> old.withUnknown(Optional.of(target)))
        .toCompletableFuture();
  }

  private CompletableFuture<?> submitAboutCredential(EmbeddedStore store) {
    if (credentials.isEmpty() || random.nextInt(3) == 0) {
      String name = SECRET + secrets.size();
      ApiKey secret = ApiKey.random(random);
      secrets.put(name, secret.hash());
      inFlight.add(model -> model.put(name, new State(LinkContent.to(name), 1)));
      NewCredential grant =
          new NewCredential(name, Set.of(Scope.READ), CredentialLimits.NONE, null);
      return store.credentials().add(grant, secret.hash()).toCompletableFuture();
    }
    List<Integer> numbers = List.copyOf(credentials.keySet());
    int number = numbers.get(random.nextInt(numbers.size()));
    if (random.nextBoolean()) {
      Map<Integer, Instant> uses = Map.of(number, Instant.ofEpochMilli(random.nextInt()));
      return store.credentials().recordUses(uses).toCompletableFuture();
    }
    String name = credentials.get(number);
    inFlight.add(model -> model.remove(name));
    return store.credentials().revoke(number).toCompletableFuture();
  }

  /**
   * Gives back the upper part of the most recently reserved range of sequence numbers. From now on,
   * the model allows the store to hand out those numbers again, even if the release is never
   * acknowledged.
   */
  private CompletableFuture<?> release(EmbeddedStore store) {
    long end = claimedEnd;
    claimedEnd = claimedFirst + random.nextLong(1 + end - claimedFirst);
    return store.release(SEQUENCE, claimedEnd, end).toCompletableFuture();
  }

  /**
   * Checks that the store is in one of the states that a crash may leave. That state then becomes
   * the expected state for later checks.
   */
  void check(EmbeddedStore store) {
    Map<String, State> found = new HashMap<>();
    Set<Long> seen = new HashSet<>();
    for (Link link : SimStore.links(store)) {
      found.put(
          name(link.key()), new State(link.content(), link.version(), store.visits(link.number())));
      if (store.domains().current().of(link.key().domain()).isEmpty()) {
        throw new AssertionError(link + " is of a domain that is lost");
      }
      if (!seen.add(link.number())) {
        throw new AssertionError("number " + link.number() + " is there twice");
      }
      if (!store.peek(link.key()).equals(new LinkStore.Peek.Found(link))) {
        throw new AssertionError(link + " is listed but not found");
      }
    }
    for (TagStore.Tag tag : store.tags().all()) {
      found.put(TAG + tag.name(), new State(LinkContent.to(tag.name().text()), 1));
    }
    TagCounts.assertExact(store, SimStore.links(store));
    CrawlableIndexCheck.assertExact(store, SimStore.links(store));
    LinkIndexCheck.assertExact(store);
    for (StoredCredential kept : store.credentials().all()) {
      String name = kept.credential().name();
      found.put(name, new State(LinkContent.to(name), 1));
    }
    for (NamedDomain domain : store.domains().current().all()) {
      domain
          .fallbacks()
          .unknown()
          .ifPresent(
              target -> found.put(DOMAIN + domain.name(), new State(LinkContent.to(target), 1)));
    }
    secrets.forEach((name, hash) -> {
      if (store.credentials().find(hash).isPresent() != found.containsKey(name)) {
        throw new AssertionError(name + " is kept and not found, or found and not kept");
      }
    });
    for (long number : numbers.keySet()) {
      if (number >= store.nextNumber()) {
        throw new AssertionError("number " + number + " would be used again");
      }
    }
    acknowledged = possible(found);
    refused.clear();
  }

  private Map<String, State> possible(Map<String, State> found) {
    if (acknowledged.equals(found)) {
      return found;
    }
    for (List<Operation> batch : refused) {
      Map<String, State> model = new HashMap<>(acknowledged);
      for (Operation operation : batch) {
        operation.apply(model);
        if (model.equals(found)) {
          return found;
        }
      }
    }
    throw new AssertionError("found " + found + ", acknowledged " + acknowledged);
  }
}

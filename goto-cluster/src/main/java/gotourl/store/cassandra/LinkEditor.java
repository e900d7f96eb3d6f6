package gotourl.store.cassandra;

import gotourl.click.ClickStore;
import gotourl.journal.Disk;
import gotourl.link.AddOptions;
import gotourl.link.CodeChangeRules;
import gotourl.link.IdempotencyKey;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Moved;
import gotourl.link.LinkStore.Recalled;
import gotourl.link.LinkStore.Removed;
import gotourl.link.LinkStore.Replaced;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Taken;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ReuseRule;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.VersionWriter.Precondition;
import gotourl.store.cassandra.list.LinkDirectory;
import gotourl.store.cassandra.list.SpellingIndex;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.TimeToLive;
import gotourl.store.cassandra.table.CassandraDomains;
import gotourl.store.cassandra.table.CassandraTags;
import gotourl.store.cassandra.table.DeletedCodes;
import gotourl.store.cassandra.table.LinkKeyState;
import gotourl.store.cassandra.table.LinkPartition;
import gotourl.store.cassandra.table.NumberBlocks;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Adds, changes and deletes links. All methods make blocking queries. */
final class LinkEditor {

  private static final Unsaved NO_DOMAIN =
      new Unsaved(Unsaved.Cause.DOMAIN, CassandraSession.RETRY_AFTER);
  private static final Unsaved UPGRADING =
      new Unsaved(Unsaved.Cause.UPGRADING, CassandraSession.RETRY_AFTER);
  static final Unsaved TOO_MANY_TAGS =
      new Unsaved(Unsaved.Cause.TOO_MANY_TAGS, CassandraSession.RETRY_AFTER);

  private final LinkPartition links;
  private final LinkDirectory directory;
  private final IdempotencyKeys retries;
  private final NumberBlocks numbers;
  private final CassandraTags tags;
  private final CassandraDomains domains;
  private final LinkCache cache;
  private final VersionWriter writer;
  private final LinkReuse reuse;
  private final RollingUpgrade upgrade;
  private final CodeChangeWriter codeChanges;

  LinkEditor(
      LinkPartition links,
      LinkDirectory directory,
      DeletedCodes deletedCodes,
      IdempotencyKeys retries,
      NumberBlocks numbers,
      CassandraTags tags,
      CassandraDomains domains,
      LinkCache cache,
      VersionWriter writer,
      LinkReuse reuse,
      RollingUpgrade upgrade) {
    this.links = links;
    this.directory = directory;
    this.retries = retries;
    this.numbers = numbers;
    this.tags = tags;
    this.domains = domains;
    this.cache = cache;
    this.writer = writer;
    this.reuse = reuse;
    this.upgrade = upgrade;
    this.codeChanges = new CodeChangeWriter(links, deletedCodes, numbers, tags, writer);
  }

  Added add(LinkKey key, LinkContent content, AddOptions options) {
    if (!domains.acceptsLinks(key.domain())) {
      return NO_DOMAIN;
    }
    if (upgrade.holdsBack(content)) {
      return UPGRADING;
    }
    if (!options.reuses() && (!tags.hasAll(content) || isProbablyTaken(key, options))) {
      LinkKeyState now = links.readSerial(key);
      if (now.link() != null) {
        return new Taken(now.link());
      }
    }
    Optional<LinkContent> interned = tags.intern(content);
    if (interned.isEmpty()) {
      return TOO_MANY_TAGS;
    }
    Supplier<Link> newLink = () -> newLink(key, interned.get(), options.origin());
    LinkReuse.Creation creation =
        (link, claim, precondition) -> create(link, options, claim, precondition);
    return options.reuse().isPresent()
        ? reuse.add(key, interned.get(), options.reuse().get(), newLink, creation)
        : creation.create(newLink.get(), UUID.randomUUID(), _ -> true);
  }

  /** Runs a write. {@code type} is one of the outcomes that {@code ExternalIdTaken} implements. */
  private <O> O withExternalId(Class<O> type, LinkContent content, Supplier<O> write) {
    try {
      return upgrade.holdsBack(content) ? type.cast(UPGRADING) : write.get();
    } catch (ExternalIdTable.TakenException e) {
      return type.cast(e.outcome());
    }
  }

  /** Finds the link that a request would reuse, without creating its tags. */
  Optional<Link> findReusable(int domain, LinkContent content, ReuseRule rule) {
    return Optional.of(content)
        .filter(tags::hasAll)
        .flatMap(tags::intern)
        .flatMap(numbered -> reuse.find(domain, numbered, rule));
  }

  private Added create(Link link, AddOptions options, UUID claim, Precondition precondition) {
    if (options.idempotencyKey().isPresent()) {
      switch (retries.claim(options.idempotencyKey().get(), link, claim)) {
        case Recalled.Created(Link made) -> {
          return new Existing(made);
        }
        case Recalled.Unknown _ -> {}
        case Recalled.Gone _, Recalled.OtherRequest _ -> {
          // Another request used this idempotency key after the caller checked it.
          return new Unsaved(Unsaved.Cause.UNREACHABLE, CassandraSession.RETRY_AFTER);
        }
      }
    }
    Added added =
        writer.add(
            link,
            options.origin().visits(),
            options.isGenerated(),
            claim,
            head ->
                precondition.check(head)
                    && options
                        .idempotencyKey()
                        .map(retry -> retries.renew(retry, claim, head))
                        .orElse(true));
    boolean mayBeSaved = added instanceof Unsaved unsaved && unsaved.mayBeSaved();
    if (!(added instanceof Saved) && !mayBeSaved) {
      for (IdempotencyKey retry : options.idempotencyKey().stream().toList()) {
        retries.release(retry, claim);
      }
    }
    return added;
  }

  /**
   * Returns whether the cache says that the short code is taken, in which case the caller can
   * confirm that with one read instead of attempting writes. The result is always false if the
   * request has an idempotency key, because an earlier attempt of the same request may have taken
   * the code.
   */
  private boolean isProbablyTaken(LinkKey key, AddOptions options) {
    LinkKeyState cached = cache.state(key);
    return cached != null && cached.link() != null && options.idempotencyKey().isEmpty();
  }

  private Link newLink(LinkKey key, LinkContent content, ImportOrigin origin) {
    Instant created = origin.created().orElseGet(writer::now);
    Instant changed = origin.changed().orElse(created);
    return new Link(number(origin.number()), origin.version(), key, content, created, changed);
  }

  private long number(long wanted) {
    boolean isNear =
        wanted != ImportOrigin.NO_NUMBER && wanted <= numbers.first() + LinkStore.MAX_NUMBERS_AHEAD;
    return isNear && numbers.tryTake(wanted) ? wanted : numbers.next();
  }

  /** Saves an exact copy of a link, as described in {@link LinkReplica#copy}. */
  Added copy(Link link, int visits) {
    return withExternalId(Added.class, link.content(), () -> copyOrThrow(link, visits));
  }

  private Added copyOrThrow(Link link, int visits) {
    if (!domains.acceptsLinks(link.key().domain())) {
      return NO_DOMAIN;
    }
    Optional<LinkContent> interned = tags.intern(link.content());
    if (interned.isEmpty()) {
      return TOO_MANY_TAGS;
    }
    Link wanted = link.withContent(interned.get());
    codeChanges.deletedCodes().keepAllOf(link);
    LinkKeyState state = links.read(link.key());
    while (true) {
      Link holder = state.link();
      if (holder == null) {
        if (writer.tryAdd(state, wanted, visits)) {
          return new Saved(wanted);
        }
      } else if (!isEarlier(holder, wanted)) {
        return new Taken(holder);
      } else if (holder.equals(wanted) && state.visits() >= visits) {
        return new Existing(holder);
      } else if (writer.tryReplace(state, holder, wanted, Math.max(visits, state.visits()))) {
        return new Saved(wanted);
      }
      state = links.readSerial(link.key());
    }
  }

  /** Saves an earlier version of a copied link, as described in {@link LinkReplica#copyVersion}. */
  Added copyVersion(Link version, Link record, Duration lifetime) {
    Optional<LinkContent> interned = tags.intern(version.content());
    if (interned.isEmpty()) {
      return TOO_MANY_TAGS;
    }
    Link wanted = version.withContent(interned.get());
    int ttl = TimeToLive.seconds(lifetime, writer.now());
    if (wanted.number() == record.number()) {
      links.insertEarlier(wanted, record.version(), ttl);
    } else if (wanted.isCurrentCode()) {
      codeChanges.deletedCodes().keepVersion(wanted, record, ttl);
    }
    return new Saved(wanted);
  }

  /** Deletes what is kept for a deleted previous code. */
  Removed removeDeletedCode(long number) {
    codeChanges.deletedCodes().erase(number);
    return new Missing();
  }

  private static boolean isEarlier(Link one, Link other) {
    return one.number() == other.number()
        && (one.version() < other.version()
            || (one.version() == other.version() && one.changed().equals(other.changed())));
  }

  /** Deletes the link with this number, but not its previous codes. */
  Removed removeByNumber(long number) {
    while (true) {
      LinkKeyState state =
          directory.find(number).map(links::readSerial).orElse(LinkKeyState.UNUSED);
      Link link = state.link();
      if (link == null || link.number() != number) {
        return new Missing();
      }
      if (writer.tryRemove(state, link)) {
        return new Deleted(link);
      }
    }
  }

  Replaced replace(LinkKey key, int version, LinkContent content) {
    return withExternalId(Replaced.class, content, () -> replaceOrThrow(key, version, content));
  }

  private Replaced replaceOrThrow(LinkKey key, int version, LinkContent content) {
    return writer.decide(
        key,
        cache.state(key),
        version,
        new Missing(),
        Stale::new,
        (state, link) -> {
          Optional<LinkContent> interned = tags.intern(content);
          if (interned.isEmpty()) {
            return TOO_MANY_TAGS;
          }
          Link next =
              CodeChangeRules.next(
                  link, interned.get(), other -> links.read(other).found(), writer.changed(link));
          return writer.tryReplace(state, link, next, 0) ? new Saved(next) : null;
        });
  }

  Purges purges(SpellingIndex spellings, ReuseTable reusable, ClickStore clicks, Disk pending) {
    return new Purges(links, directory, spellings, reusable, writer, codeChanges, clicks, pending);
  }

  /**
   * Deletes a link and its previous codes.
   *
   * @param purges records the deletion of a renamed link, so that its previous codes are deleted
   *     even after a failure. A command that runs without a server has none.
   */
  Removed remove(LinkKey key, int version, @Nullable Purges purges) {
    return writer.decide(
        key,
        cache.state(key),
        version,
        new Missing(),
        Stale::new,
        (state, link) ->
            codeChanges.remove(
                link,
                () ->
                    purges == null || !link.isCurrentCode() || !link.hasOtherCodes()
                        ? tryRemove(state, link)
                        : purges.tryRemove(state, link, true)));
  }

  private @Nullable Removed tryRemove(LinkKeyState state, Link link) {
    boolean isRemoved =
        VersionWriter.followedBy(
            () -> writer.tryRemove(state, link),
            () -> {
              codeChanges.removePreviousCodes(link);
              codeChanges.unlinkFromCurrent(link);
            });
    return isRemoved ? new Deleted(link) : null;
  }

  Moved move(LinkKey from, int version, LinkKey to, LinkContent content, boolean redirectsOldCode) {
    if (!domains.acceptsLinks(to.domain())) {
      return NO_DOMAIN;
    }
    return withExternalId(
        Moved.class,
        content,
        () ->
            writer.decide(
                from,
                null,
                version,
                new Missing(),
                Stale::new,
                (state, link) -> codeChanges.move(state, link, to, content, redirectsOldCode)));
  }
}

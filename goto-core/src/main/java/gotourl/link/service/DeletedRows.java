package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;

import gotourl.crypto.Sha256;
import gotourl.link.DeletedRow;
import gotourl.link.ImportBaseline;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.ApplyValues;
import gotourl.link.field.Checksums;
import gotourl.link.field.LinkField;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Remembers the links and aliases from a file that users have deleted, so that an import or {@code
 * goto apply} does not publish them again. A deletion is recorded before it happens, and the record
 * can outlive a later import of the same row. It therefore counts only while that link or alias
 * does not exist.
 *
 * <p>All methods block, and may throw {@code UnreachableException}. Those that write return the
 * failure if there is one.
 */
public record DeletedRows(LinkStore store) {

  /** The suffix that an import adds to a code that is taken. */
  private static final Pattern SUFFIX = Pattern.compile("(?<=.)-[1-9][0-9]?$");

  /** The kinds have separate hashes, because an alias may have been added in Goto. */
  private static final String LINK = "link";

  private static final String ALIAS = "alias";

  /** Returns whether an import has {@linkplain #addAccess recorded} this name. */
  public boolean hasAccess(String name) {
    return !await(store.deletedRows().find(Sha256.prefixOf(name))).isEmpty();
  }

  /** Records an imported user, API key or document. It counts as deleted once it is missing. */
  public Optional<Unsaved> addAccess(String name) {
    return add(List.of(new DeletedRow(Sha256.prefixOf(name), DeletedRow.NO_TIME)));
  }

  /** Returns whether a user has deleted the link of the row with this code and creation time. */
  public boolean hasLink(LinkKey key, Optional<Instant> created) {
    return find(LINK, key).anyMatch(row -> row.matches(created));
  }

  /** Works like {@link #hasLink}, but also finds a deleted alias or previous code. */
  public boolean hasCode(LinkKey key, Optional<Instant> created) {
    return find(ALIAS, key).anyMatch(row -> row.matches(created)) || hasLink(key, created);
  }

  /** Returns whether a user has deleted a link that {@code goto apply} listed with this target. */
  boolean hasEntry(LinkKey key, LinkContent content) {
    int target = Checksums.of(LinkField.LONG_URL, content);
    return entryHashes(target, ApplyValues.checksum(key), Stream.of(key), content)
        .anyMatch(hash -> !await(store.deletedRows().find(hash)).isEmpty());
  }

  /**
   * A file knows a link by any of its codes, or by its external ID in any domain.
   *
   * @param listedKey the checksum of the code in the file, which the link may no longer have
   */
  private Stream<Long> entryHashes(
      int target, int listedKey, Stream<LinkKey> keys, LinkContent content) {
    String kind = "entry " + target;
    String id = content.metadata().externalId();
    return Stream.of(
            keys.map(key -> hash(kind, key)),
            Stream.of(Sha256.prefixOf("code of " + kind + " " + listedKey)),
            id.isEmpty()
                ? Stream.<Long>empty()
                : Stream.of(Sha256.prefixOf("id of " + kind + " " + id)))
        .flatMap(hashes -> hashes);
  }

  /**
   * Returns the rows to store with the deletion of a link or one of its other codes. What an undo
   * or the cleanup of expired links has moved to the trash is not a user's deletion.
   *
   * @param record the record that is deleted, which may be {@code link} itself
   */
  List<DeletedRow> of(Link link, Link record) {
    return withEntry(record, record.wasTrashedForExpiry() ? List.of() : importedRows(link, record));
  }

  private List<DeletedRow> withEntry(Link record, List<DeletedRow> imported) {
    return isListed(record)
        ? Stream.concat(imported.stream(), entryRows(record)).toList()
        : imported;
  }

  private static boolean isListed(Link record) {
    return record.metadata().applyBase().isListed();
  }

  private Stream<DeletedRow> entryRows(Link link) {
    ApplyValues base = ApplyValues.of(link.metadata().applyBase());
    int target = base.checksums().getOrDefault(LinkField.LONG_URL, Checksums.DEFAULT);
    return entryHashes(target, base.key(), link.allKeys(), link.content())
        .map(hash -> new DeletedRow(hash, DeletedRow.NO_TIME));
  }

  private List<DeletedRow> importedRows(Link link, Link record) {
    if (!isImported(link, record)) {
      return List.of();
    }
    ImportedRow row = ImportedRow.of(link);
    return rows(row, record.isCurrentCode() ? row.keys : List.of(record.key()));
  }

  /** Returns whether the deletion of this record erases earlier ones, because no user wanted it. */
  static boolean forgets(Link record) {
    return record.wasTrashedForExpiry() || hasLeftFile(record);
  }

  private static boolean hasLeftFile(Link record) {
    return !record.metadata().applyBase().isNone() && !isListed(record);
  }

  /** Erases the earlier deletions of a link that has expired, or that its file has removed. */
  Optional<Unsaved> beforeRemoving(Link link, Link record) {
    return isImported(link, record) && record.wasTrashedForExpiry()
        ? forget(ImportedRow.of(link)).or(() -> forgetEntry(record))
        : forgetEntry(record);
  }

  private Optional<Unsaved> forgetEntry(Link record) {
    return hasLeftFile(record)
        ? remove(
            entryRows(record).flatMap(row -> await(store.deletedRows().find(row.hash())).stream()))
        : Optional.empty();
  }

  private static boolean isImported(Link link, Link record) {
    return !link.metadata().baseline().isNone()
        && !link.settings().isUndone()
        && !record.settings().isUndone();
  }

  /** Prepares an edit that removes these aliases from a link. */
  Optional<Unsaved> beforeUnlisting(Link link, List<String> aliases) {
    if (link.metadata().baseline().isNone() || aliases.isEmpty()) {
      return Optional.empty();
    }
    return add(rows(ImportedRow.of(link), aliases.stream().map(link.key()::withCode).toList()));
  }

  /**
   * Prepares an edit. A listed link that loses its base is recorded now, because its later deletion
   * could not tell that a file lists it.
   */
  Optional<Unsaved> beforeSaving(Link link, LinkContent next) {
    return next.metadata().applyBase().isNone()
        ? add(withEntry(link, List.of()))
        : Optional.empty();
  }

  /** Records the purge of a link or one of its other codes, even if the link has expired. */
  Optional<Unsaved> beforePurging(Link link, Link record) {
    return add(withEntry(record, importedRows(link, record))).or(() -> forgetEntry(record));
  }

  private Optional<Unsaved> add(List<DeletedRow> rows) {
    return rows.stream().flatMap(row -> await(store.deletedRows().add(row)).stream()).findFirst();
  }

  private List<DeletedRow> rows(ImportedRow row, List<LinkKey> keys) {
    long created = row.created.map(Instant::toEpochMilli).orElse(DeletedRow.NO_TIME);
    List<DeletedRow> rows = new ArrayList<>();
    for (LinkKey key : keys) {
      rows.add(new DeletedRow(hash(row.keys.contains(key) ? LINK : ALIAS, key), created));
    }
    return rows;
  }

  private Optional<Unsaved> forget(ImportedRow imported) {
    return remove(
        imported.keys.stream()
            .flatMap(key -> Stream.concat(find(LINK, key), find(ALIAS, key)))
            .filter(row -> row.matches(imported.created)));
  }

  private Optional<Unsaved> remove(Stream<DeletedRow> rows) {
    return rows.flatMap(row -> await(store.deletedRows().remove(row)).stream()).findFirst();
  }

  /** Returns every key that the link's row may have had. */
  private static Set<LinkKey> possibleKeys(Link link) {
    Set<LinkKey> keys = new LinkedHashSet<>();
    keys.add(link.key());
    keys.addAll(link.otherKeys());
    for (LinkKey key : List.copyOf(keys)) {
      if (key.code().contains("-")) {
        keys.add(key.withCode(SUFFIX.matcher(key.code()).replaceFirst("")));
      }
    }
    return keys;
  }

  /**
   * The row that a link was imported from.
   *
   * @param keys the row's key, or several if the link has moved between domains
   * @param created the creation time, if the row stated one
   */
  private record ImportedRow(List<LinkKey> keys, Optional<Instant> created) {

    static ImportedRow of(Link link) {
      ImportBaseline baseline = link.metadata().baseline();
      ImportOrigin timed = ImportOrigin.at(link.created());
      List<LinkKey> keys = new ArrayList<>();
      boolean hasTime = false;
      for (LinkKey key : possibleKeys(link)) {
        boolean isTimed = baseline.isOfRow(key, timed);
        if (isTimed || baseline.isOfRow(key, ImportOrigin.LOCAL)) {
          keys.add(key);
        }
        hasTime |= isTimed;
      }
      return new ImportedRow(keys, hasTime ? timed.created() : Optional.empty());
    }
  }

  private Stream<DeletedRow> find(String kind, LinkKey key) {
    return await(store.deletedRows().find(hash(kind, key))).stream();
  }

  /** Uses the domain's name, because its number changes when a server moves to a cluster. */
  private long hash(String kind, LinkKey key) {
    String domain = store.domains().current().of(key.domain()).map(NamedDomain::name).orElse("");
    return Sha256.prefixOf(kind + " " + domain + "/" + key.code());
  }
}

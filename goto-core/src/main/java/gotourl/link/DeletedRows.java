package gotourl.link;

import static gotourl.concurrent.Blocking.await;

import gotourl.crypto.Sha256;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Remembers the imported links and aliases that users have deleted, so that an updating import does
 * not publish them again. A deletion is recorded before it happens, and the record can outlive a
 * later import of the same row. It therefore counts only while that link or alias does not exist.
 *
 * <p>All methods block, and may throw {@link UnreachableException}. Those that write return the
 * failure if there is one.
 */
public record DeletedRows(LinkStore store) {

  /** The suffix that an import adds to a code that is taken. */
  private static final Pattern SUFFIX = Pattern.compile("(?<=.)-[1-9][0-9]?$");

  /** The kinds have separate hashes, because an alias may have been added in Goto. */
  private static final String LINK = "link";

  private static final String ALIAS = "alias";

  /** Returns whether a user has deleted the link of the row with this code and creation time. */
  public boolean hasLink(LinkKey key, Optional<Instant> created) {
    return find(LINK, key).anyMatch(row -> row.matches(created));
  }

  /** Works like {@link #hasLink}, but also finds a deleted alias or previous code. */
  public boolean hasCode(LinkKey key, Optional<Instant> created) {
    return find(ALIAS, key).anyMatch(row -> row.matches(created)) || hasLink(key, created);
  }

  /**
   * Prepares the deletion of a link or one of its other codes. What an undo or the cleanup of
   * expired links has moved to the trash is not a user's deletion.
   *
   * @param record the record that is deleted, which may be {@code link} itself
   */
  Optional<Unsaved> beforeRemoving(Link link, Link record) {
    if (link.metadata().baseline().isNone()
        || link.settings().isUndone()
        || record.settings().isUndone()) {
      return Optional.empty();
    }
    if (record.wasTrashedForExpiry()) {
      return forget(link, rowKeys(link));
    }
    return remember(link, record.isCurrentCode() ? rowKeys(link) : List.of(record.key()));
  }

  /** Prepares an edit that removes these aliases from a link. */
  Optional<Unsaved> beforeUnlisting(Link link, List<String> aliases) {
    return link.metadata().baseline().isNone()
        ? Optional.empty()
        : remember(link, aliases.stream().map(link.key()::withCode).toList());
  }

  /** Erases the earlier deletions of a link, or of one of its other codes, that has come back. */
  Optional<Unsaved> beforePurging(Link link, Link record) {
    return forget(link, record.isCurrentCode() ? keys(link).toList() : List.of(record.key()));
  }

  private Optional<Unsaved> remember(Link link, List<LinkKey> keys) {
    long created = hasRowTime(link) ? link.created().toEpochMilli() : DeletedRow.NO_TIME;
    return keys.stream()
        .map(key -> new DeletedRow(hash(isRowKey(link, key) ? LINK : ALIAS, key), created))
        .flatMap(row -> await(store.deletedRows().add(row)).stream())
        .findFirst();
  }

  /** A link without a baseline may have been restored, but then has the same creation time. */
  private Optional<Unsaved> forget(Link link, List<LinkKey> keys) {
    Optional<Instant> created = Optional.of(link.created()).filter(_ -> hasRowTime(link));
    return keys.stream()
        .flatMap(key -> Stream.concat(find(LINK, key), find(ALIAS, key)))
        .filter(row ->
            link.metadata().baseline().isNone()
                ? row.created() == link.created().toEpochMilli()
                : row.matches(created))
        .flatMap(row -> await(store.deletedRows().remove(row)).stream())
        .findFirst();
  }

  /** Returns every key that the link's row may have had. */
  private static Stream<LinkKey> keys(Link link) {
    return link.allKeys()
        .flatMap(key -> Stream.of(key, key.withCode(SUFFIX.matcher(key.code()).replaceFirst(""))))
        .distinct();
  }

  /** Returns the key of the link's row, or several if the link has moved between domains. */
  private static List<LinkKey> rowKeys(Link link) {
    return keys(link).filter(key -> isRowKey(link, key)).toList();
  }

  private static boolean isRowKey(Link link, LinkKey key) {
    ImportBaseline baseline = link.metadata().baseline();
    return baseline.isOfRow(key, ImportOrigin.LOCAL)
        || baseline.isOfRow(key, ImportOrigin.at(link.created()));
  }

  private static boolean hasRowTime(Link link) {
    ImportOrigin origin = ImportOrigin.at(link.created());
    return keys(link).anyMatch(key -> link.metadata().baseline().isOfRow(key, origin));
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

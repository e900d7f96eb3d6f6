package gotourl.store.embedded.table;

import gotourl.store.embedded.record.CredentialTable;
import gotourl.store.embedded.record.DomainTable;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.TagTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The store's auxiliary tables of credentials, domains, tags, visits, documents, users and deleted
 * rows, restored from the journal. One thread writes them (first recovery, then the save loop), and
 * any thread may read them.
 */
public final class AuxiliaryTables {

  private final CredentialTable credentials;
  private final DomainTable domains;
  private final TagTable tags;
  private final VisitTable visits;
  private final DocumentTable documents;
  private final UserRecords users;

  /** It is too large for {@link #copy} and {@link #records}, and has its own checkpoint blocks. */
  private final DeletedRowTable deletedRows;

  public AuxiliaryTables() {
    this(
        new CredentialTable(),
        new DomainTable(),
        new TagTable(),
        new VisitTable(),
        new DocumentTable(),
        new UserRecords(),
        new DeletedRowTable());
  }

  private AuxiliaryTables(
      CredentialTable credentials,
      DomainTable domains,
      TagTable tags,
      VisitTable visits,
      DocumentTable documents,
      UserRecords users,
      DeletedRowTable deletedRows) {
    this.credentials = credentials;
    this.domains = domains;
    this.tags = tags;
    this.visits = visits;
    this.documents = documents;
    this.users = users;
    this.deletedRows = deletedRows;
  }

  public CredentialTable credentials() {
    return credentials;
  }

  public DomainTable domains() {
    return domains;
  }

  public TagTable tags() {
    return tags;
  }

  public VisitTable visits() {
    return visits;
  }

  public DocumentTable documents() {
    return documents;
  }

  public UserRecords users() {
    return users;
  }

  public DeletedRowTable deletedRows() {
    return deletedRows;
  }

  public void apply(JournalRecord.Auxiliary record) {
    switch (record) {
      case JournalRecord.OfCredential credential -> credentials.apply(credential);
      case JournalRecord.OfDomain domain -> domains.apply(domain);
      case JournalRecord.OfTag tag -> tags.apply(tag);
      case JournalRecord.OfVisits visited -> visits.apply(visited);
      case JournalRecord.Document document -> documents.apply(document);
      case JournalRecord.OfUser user -> users.apply(user);
      case JournalRecord.OfDeletedRow row -> deletedRows.apply(row);
    }
  }

  /** Returns a copy. The caller must prevent concurrent writes. */
  AuxiliaryTables copy() {
    return new AuxiliaryTables(
        credentials.copy(),
        domains.copy(),
        tags.copy(),
        visits.copy(),
        documents.copy(),
        users.copy(),
        deletedRows);
  }

  /** Returns records that rebuild these tables. The caller must prevent concurrent writes. */
  public List<JournalRecord.Auxiliary> records() {
    List<JournalRecord.Auxiliary> records = new ArrayList<>(credentials.records());
    records.addAll(domains.records());
    records.addAll(tags.records());
    records.addAll(visits.records());
    records.addAll(documents.records());
    records.addAll(users.records());
    return records;
  }

  /**
   * Returns whether a frame with this record is still needed. A record that is no longer needed
   * never becomes needed again. The result is only valid if the journal is undamaged and the record
   * has been applied, as in every sealed segment. Thread-safe.
   */
  boolean isNeeded(JournalRecord.Auxiliary record) {
    return switch (record) {
      case JournalRecord.OfCredential credential -> credentials.isNeeded(credential);
      case JournalRecord.OfDomain domain -> domains.isNeeded(domain);
      case JournalRecord.OfTag tag -> tags.isNeeded(tag);
      case JournalRecord.OfVisits visited -> visits.isNeeded(visited);
      case JournalRecord.Document document -> documents.isNeeded(document);
      case JournalRecord.OfUser user -> users.isNeeded(user);
      case JournalRecord.OfDeletedRow row -> deletedRows.isNeeded(row);
    };
  }

  /** Returns the part of a record to keep, provided that {@link #isNeeded} is true. Thread-safe. */
  public JournalRecord.Auxiliary reduced(JournalRecord.Auxiliary record) {
    return record instanceof JournalRecord.OfCredential credential
        ? credentials.reduced(credential)
        : record;
  }

  /** Returns whether the record is of a kind that is superseded frequently. */
  public static boolean isShortLived(JournalRecord.Auxiliary record) {
    return record instanceof JournalRecord.Used
        || record instanceof JournalRecord.Visited
        || record instanceof JournalRecord.OfUser;
  }

  /**
   * Skips all credential, domain and tag numbers that a damaged range of this size may have used.
   *
   * @param numbersEnd links with lower numbers may have lost visits in the range
   */
  void skipPossiblyUsedNumbers(long damagedBytes, long numbersEnd) {
    credentials.skipPossiblyUsedNumbers(damagedBytes);
    domains.skipPossiblyUsedNumbers(damagedBytes);
    tags.skipPossiblyUsedNumbers(damagedBytes);
    visits.doubt(numbersEnd);
  }

  /** Skips one number in each table, because a malformed frame may have used it. */
  void skipOneNumber() {
    credentials.skipPossiblyUsedNumbers(0);
    domains.skipPossiblyUsedNumbers(0);
    tags.skipPossiblyUsedNumbers(0);
  }

  /** Returns the records that make {@code others} skip every number that these tables have used. */
  public List<JournalRecord.Auxiliary> usedUpBeyond(AuxiliaryTables others, Instant now) {
    List<JournalRecord.Auxiliary> records =
        new ArrayList<>(credentials.usedUpBeyond(others.credentials, now));
    records.addAll(domains.usedUpBeyond(others.domains, now));
    records.addAll(tags.usedUpBeyond(others.tags, now));
    records.addAll(visits.doubtBeyond(others.visits));
    return records;
  }
}

package gotourl.store.embedded.record;

import static java.util.Objects.requireNonNull;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.CredentialStore.RevokedCredential;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The table of credentials, restored from the journal. It also keeps the numbers and names of
 * revoked credentials. One thread writes it (first recovery, then the save loop), and any thread
 * may read it.
 */
public final class CredentialTable
    implements AuxiliaryTable<CredentialTable, JournalRecord.OfCredential> {

  /** The placeholder hash of a revoked credential, which matches no API key. */
  private static final SecretHash NO_HASH = SecretHash.of(new byte[SecretHash.BYTES]);

  /** The lowest credential number. 0 is reserved for "no credential". */
  public static final int MIN_NUMBER = 1;

  static final int MAX_NUMBER = Integer.MAX_VALUE - 1;

  /**
   * The active credentials: up to {@link CredentialStore#MAX_CREDENTIALS} each of API keys and
   * proxy users, plus the admin secret.
   */
  private final NavigableMap<Integer, StoredCredential> byNumber = new ConcurrentSkipListMap<>();

  /** The active credentials by API key hash. Hashes are compared in constant time. */
  private final Map<SecretHash, StoredCredential> byHash = new ConcurrentHashMap<>();

  /**
   * The revoked credentials with the highest numbers, up to {@link CredentialStore#MAX_REVOKED}.
   */
  private final NavigableMap<Integer, RevokedCredential> revoked = new ConcurrentSkipListMap<>();

  /**
   * The admin credentials that were explicitly revoked rather than replaced. Startup must not
   * reinstate one of them as the admin secret. Only those with the highest numbers are kept, up to
   * the credential limit.
   */
  private final NavigableMap<Integer, StoredCredential> barred = new ConcurrentSkipListMap<>();

  private volatile int nextNumber = MIN_NUMBER;

  @Override
  public CredentialTable copy() {
    CredentialTable copy = new CredentialTable();
    byNumber.values().forEach(copy::put);
    copy.revoked.putAll(revoked);
    copy.barred.putAll(barred);
    copy.nextNumber = nextNumber;
    return copy;
  }

  @Override
  public void apply(JournalRecord.OfCredential record) {
    int number = record.number();
    switch (record) {
      case JournalRecord.Issued(StoredCredential stored) -> put(stored);
      case JournalRecord.Revoked(int _, Instant time) -> revoke(number, time);
      case JournalRecord.Used used -> {
        StoredCredential stored = byNumber.get(number);
        if (stored != null) {
          put(stored.usedAt(used.time()));
        }
      }
    }
    raiseNextNumber(number + 1L);
  }

  private void put(StoredCredential stored) {
    StoredCredential before = byNumber.put(stored.credential().number(), stored);
    // Compaction strips the hash from revoked credentials, so a replayed record may have a
    // different hash than the stored credential.
    if (before != null && !before.hash().equals(stored.hash())) {
      byHash.remove(before.hash());
    }
    byHash.put(stored.hash(), stored);
  }

  private void revoke(int number, Instant time) {
    StoredCredential stored = byNumber.get(number);
    if (stored != null) {
      // Add to the revoked maps before removing from byNumber, so that isNeeded stays true
      // throughout.
      if (isExplicitAdminRevocation(stored, time)) {
        bar(stored);
      }
      revoked.put(
          number,
          new RevokedCredential(number, stored.credential().name(), stored.created(), time));
      if (revoked.size() > CredentialStore.MAX_REVOKED) {
        revoked.pollFirstEntry();
      }
      byNumber.remove(number);
      byHash.remove(stored.hash(), stored);
    }
  }

  /**
   * Returns whether an admin credential was revoked explicitly rather than replaced. The journal
   * marks this case by setting the last-used time to the time of the revocation.
   */
  private static boolean isExplicitAdminRevocation(StoredCredential stored, Instant revocation) {
    return stored.credential().allows(Scope.ADMIN) && revocation.equals(stored.lastUsed());
  }

  private void bar(StoredCredential stored) {
    barred.put(stored.credential().number(), stored);
    if (barred.size() > CredentialStore.MAX_CREDENTIALS) {
      barred.pollFirstEntry();
    }
  }

  /** Skips all credential numbers that a damaged journal range of this size may have used. */
  public void skipPossiblyUsedNumbers(long damagedBytes) {
    raiseNextNumber(nextNumber + 1 + damagedBytes / CredentialCodec.MIN_FRAME_BYTES);
  }

  void raiseNextNumber(long atLeast) {
    if (atLeast > nextNumber) {
      nextNumber = (int) Math.min(atLeast, MAX_NUMBER + 1L);
    }
  }

  /** Returns records that rebuild this table. The caller must prevent concurrent writes. */
  public List<JournalRecord.OfCredential> records() {
    List<JournalRecord.OfCredential> records = new ArrayList<>();
    CredentialTable rebuilt = new CredentialTable();
    for (StoredCredential stored : barred.values()) {
      addTo(records, stored);
      records.add(
          new JournalRecord.Revoked(
              stored.credential().number(), requireNonNull(stored.lastUsed())));
    }
    for (RevokedCredential each : revoked.values()) {
      if (!barred.containsKey(each.number())) {
        records.add(nameOf(each));
        records.add(new JournalRecord.Revoked(each.number(), each.revoked()));
      }
    }
    all().forEach(stored -> addTo(records, stored));
    records.forEach(record -> rebuilt.raiseNextNumber(record.number() + 1L));
    records.addAll(usedUpBeyond(rebuilt, Instant.EPOCH));
    return records;
  }

  private static void addTo(List<JournalRecord.OfCredential> records, StoredCredential stored) {
    records.add(new JournalRecord.Issued(stored));
    Instant used = stored.lastUsed();
    if (used != null) {
      records.add(new JournalRecord.Used(stored.credential().number(), used));
    }
  }

  /**
   * Returns the records that make {@code other} skip every credential number used in this table.
   */
  public List<JournalRecord.OfCredential> usedUpBeyond(CredentialTable other, Instant now) {
    return nextNumber > other.nextNumber
        ? List.of(new JournalRecord.Revoked(nextNumber - 1, now))
        : List.of();
  }

  /** Returns a record that keeps the name of a revoked credential but matches no API key. */
  private static JournalRecord.Issued nameOf(RevokedCredential revoked) {
    Credential credential =
        new Credential(revoked.number(), revoked.name(), Set.of(), CredentialLimits.NONE);
    return new JournalRecord.Issued(
        new StoredCredential(credential, NO_HASH, false, revoked.created(), null, null));
  }

  /** Returns the part of a record to keep. {@link #isNeeded} must be true for the record. */
  public JournalRecord.OfCredential reduced(JournalRecord.OfCredential record) {
    RevokedCredential known = revoked.get(record.number());
    boolean isOver = isRevoked(record.number()) && !barred.containsKey(record.number());
    return record instanceof JournalRecord.Issued && known != null && isOver
        ? nameOf(known)
        : record;
  }

  /**
   * Returns whether a frame with this record is still needed. A revocation record is kept forever,
   * because it takes only ten bytes and prevents the API key from becoming valid again.
   */
  public boolean isNeeded(JournalRecord.OfCredential record) {
    return switch (record) {
      case JournalRecord.Issued issued ->
          !isRevoked(issued.number())
              || revoked.containsKey(issued.number())
              || barred.containsKey(issued.number());
      case JournalRecord.Revoked revoked -> true;
      case JournalRecord.Used used -> isLastUse(used);
    };
  }

  /** Returns the next free number, which exceeds {@link #MAX_NUMBER} if none is left. */
  public int nextNumber() {
    return nextNumber;
  }

  public Optional<StoredCredential> find(SecretHash hash) {
    return Optional.ofNullable(byHash.get(hash));
  }

  /** Returns whether this hash belongs to an admin credential that was explicitly revoked. */
  public boolean isBarred(SecretHash hash) {
    return barred.values().stream().anyMatch(stored -> stored.hash().equals(hash));
  }

  public @Nullable StoredCredential get(int number) {
    return byNumber.get(number);
  }

  /** Returns the active credentials, sorted by number. */
  public List<StoredCredential> all() {
    return List.copyOf(byNumber.values());
  }

  /** Returns the revoked credentials, sorted by number. */
  public List<RevokedCredential> revoked() {
    return List.copyOf(revoked.values());
  }

  private boolean isRevoked(int number) {
    // Read nextNumber before byNumber, because the writer thread updates nextNumber last.
    return number < nextNumber && !byNumber.containsKey(number);
  }

  /** Returns whether this record is, or may become, the credential's latest recorded use. */
  private boolean isLastUse(JournalRecord.Used used) {
    int next = nextNumber;
    StoredCredential active = byNumber.get(used.number());
    StoredCredential stored = active == null ? barred.get(used.number()) : active;
    return stored == null ? used.number() >= next : used.time().equals(stored.lastUsed());
  }
}

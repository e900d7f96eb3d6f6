package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CredentialStore.Added;
import gotourl.access.CredentialStore.Full;
import gotourl.access.CredentialStore.Gone;
import gotourl.access.CredentialStore.Missing;
import gotourl.access.CredentialStore.New;
import gotourl.access.CredentialStore.Removed;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** The rules for numbering, replacing and revoking credentials, shared by all storage engines. */
public final class CredentialRules {

  private static final int MAX_NUMBER = Integer.MAX_VALUE - 1;

  /** An engine's credentials during one change. Reads include the changes made so far. */
  public interface Table {

    /** Returns a snapshot of the credentials that have not been revoked. */
    List<StoredCredential> all();

    int nextNumber();

    /** Stores a new credential and advances {@link #nextNumber} past its number. */
    void put(StoredCredential stored);

    /** Ensures that future credentials have at least this number. */
    void skipNumbers(int next);

    /** Revokes a credential. If {@code bar} is true, a restart cannot reinstate the API key. */
    void revoke(StoredCredential stored, boolean bar);
  }

  private final Table table;
  private final Instant now;

  public CredentialRules(Table table, Instant now) {
    this.table = table;
    this.now = now;
  }

  /** See {@link CredentialStore#add}. */
  public Added add(NewCredential request, SecretHash hash) {
    revokeIf(stored -> stored.hash().equals(hash));
    return tryFreeSlot(StoredCredential.isRemoteUser(request.name(), hash))
        ? create(request, hash, false)
        : new Full();
  }

  /** See {@link CredentialStore#replaceAdminSecret}. */
  public Added replaceAdminSecret(NewCredential request, SecretHash hash) {
    revokeIf(stored -> stored.hash().equals(hash) || stored.isAdminSecret());
    return table.nextNumber() <= MAX_NUMBER ? create(request, hash, true) : new Full();
  }

  /** See {@link CredentialStore#adopt}. */
  public Added adopt(StoredCredential source) {
    for (StoredCredential stored : table.all()) {
      if (isCopy(stored, source)) {
        return new New(stored); // An earlier attempt was saved but not confirmed.
      }
    }
    revokeIf(stored -> stored.hash().equals(source.hash()));
    if (!tryFreeSlot(source.isRemoteUser())) {
      return new Full();
    }
    Credential old = source.credential();
    int number = Math.max(old.number(), table.nextNumber());
    Credential copy = new Credential(number, old.name(), old.scopes(), old.limits());
    return put(
        new StoredCredential(
            copy, source.hash(), false, source.created(), source.expires(), source.lastUsed()));
  }

  private static boolean isCopy(StoredCredential stored, StoredCredential source) {
    return stored.hash().equals(source.hash())
        && stored.credential().equals(source.credential())
        && !stored.isAdminSecret()
        && Objects.equals(stored.expires(), source.expires());
  }

  /** See {@link CredentialStore#claimNumber}. */
  public CredentialStore.Claim claimNumber() {
    int number = table.nextNumber();
    if (number > MAX_NUMBER) {
      return new Full();
    }
    table.skipNumbers(number + 1);
    return new CredentialStore.Claimed(number);
  }

  /** Revokes a credential at a user's request. A restart will not reinstate a revoked admin key. */
  public Removed revoke(int number) {
    for (StoredCredential stored : table.all()) {
      if (stored.credential().number() == number) {
        table.revoke(stored, stored.credential().allows(Scope.ADMIN));
        return new Gone(stored);
      }
    }
    return new Missing();
  }

  private void revokeIf(Predicate<StoredCredential> isReplaced) {
    table.all().stream().filter(isReplaced).forEach(stored -> table.revoke(stored, false));
  }

  /**
   * Returns whether another credential can be added. If the store is full, this method frees a slot
   * by revoking the credential that expired first, if any has expired. API keys and the entries of
   * proxy users are counted separately.
   */
  private boolean tryFreeSlot(boolean isRemoteUser) {
    if (table.nextNumber() > MAX_NUMBER) {
      return false;
    }
    List<StoredCredential> counted =
        table.all().stream()
            .filter(stored -> !stored.isAdminSecret() && stored.isRemoteUser() == isRemoteUser)
            .toList();
    if (counted.size() < CredentialStore.MAX_CREDENTIALS) {
      return true;
    }
    Optional<StoredCredential> expired =
        counted.stream()
            .filter(stored -> !stored.isValidAt(now))
            .min(Comparator.comparing(stored -> Objects.requireNonNull(stored.expires())));
    expired.ifPresent(stored -> table.revoke(stored, false));
    return expired.isPresent();
  }

  private New create(NewCredential request, SecretHash hash, boolean isAdminSecret) {
    Credential credential =
        new Credential(table.nextNumber(), request.name(), request.scopes(), request.limits());
    // The engines store timestamps with millisecond precision.
    Instant expires =
        request.expires() == null ? null : request.expires().truncatedTo(ChronoUnit.MILLIS);
    return put(new StoredCredential(credential, hash, isAdminSecret, now, expires, null));
  }

  private New put(StoredCredential stored) {
    table.put(stored);
    return new New(stored);
  }
}

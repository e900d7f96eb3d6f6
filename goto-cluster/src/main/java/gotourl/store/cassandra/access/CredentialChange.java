package gotourl.store.cassandra.access;

import gotourl.access.Credential;
import gotourl.access.CredentialRules;
import gotourl.access.CredentialStore;
import gotourl.access.CredentialStore.RevokedCredential;
import gotourl.access.StoredCredential;
import gotourl.store.cassandra.access.CredentialList.Revocation;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects one change to the cluster's credentials in memory before it is written. */
final class CredentialChange implements CredentialRules.Table {

  private final NavigableMap<Integer, StoredCredential> valid;
  private final NavigableMap<Integer, Revocation> revoked;
  private final SortedSet<Integer> changed = new TreeSet<>();
  private final Instant now;
  private int next;

  /** Starts a change. {@code now} must be truncated to milliseconds, as in the cluster. */
  CredentialChange(CredentialList before, int next, Instant now) {
    this.valid = new TreeMap<>(before.valid());
    this.revoked = new TreeMap<>(before.revocations());
    this.next = next;
    this.now = now;
  }

  CredentialList after() {
    return new CredentialList(valid, revoked);
  }

  /** Returns the numbers of the credentials whose rows must be written or deleted. */
  SortedSet<Integer> changed() {
    return changed;
  }

  CredentialRules rules() {
    return new CredentialRules(this, now);
  }

  @Override
  public List<StoredCredential> all() {
    return List.copyOf(valid.values());
  }

  @Override
  public int nextNumber() {
    return next;
  }

  /** Ensures that the next credential number is at least {@code number}. */
  @Override
  public void skipNumbers(int number) {
    next = Math.max(next, number);
  }

  @Override
  public void put(StoredCredential stored) {
    int number = stored.credential().number();
    valid.put(number, stored);
    changed.add(number);
    next = number + 1;
  }

  @Override
  public void revoke(StoredCredential stored, boolean bar) {
    Credential credential = stored.credential();
    valid.remove(credential.number());
    revoked.put(
        credential.number(),
        new Revocation(
            new RevokedCredential(credential.number(), credential.name(), stored.created(), now),
            bar ? stored.hash() : null));
    changed.add(credential.number());
    if (revoked.size() > CredentialStore.MAX_REVOKED) {
      forgetOne();
    }
  }

  /**
   * Drops the oldest revocation record. Records that prevent a revoked API key from being added
   * again are dropped last.
   */
  private void forgetOne() {
    revoked.entrySet().stream()
        .min(
            Comparator.comparing(
                    (Map.Entry<Integer, Revocation> each) -> each.getValue().barred() != null)
                .thenComparing(Map.Entry::getKey))
        .map(Map.Entry::getKey)
        .ifPresent(number -> {
          revoked.remove(number);
          changed.add(number);
        });
  }
}

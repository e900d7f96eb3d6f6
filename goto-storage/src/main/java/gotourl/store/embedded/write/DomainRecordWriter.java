package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.DomainRules;
import gotourl.link.Domains;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.store.embedded.record.DomainTable;
import gotourl.store.embedded.record.JournalRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Writes domain changes to the journal. Only the save loop may use this class. */
public final class DomainRecordWriter
    extends TableRecordWriter<DomainTable, JournalRecord.OfDomain> {

  /** The domains that are being deleted and accept no new links. Thread-safe. */
  private final Set<Integer> closed = ConcurrentHashMap.newKeySet();

  DomainRecordWriter(DomainTable saved, Supplier<Instant> now) {
    super(saved, now);
  }

  boolean acceptsLinks(int domain) {
    return domain == DomainKey.DEFAULT_NUMBER
        || (!closed.contains(domain) && domains().of(domain).isPresent());
  }

  public Domains.CreateOutcome create(
      Batch batch, String name, boolean foldsCase, Fallbacks fallbacks, DomainOptions options) {
    DomainKey key = new DomainKey(table().nextNumber(), foldsCase);
    NamedDomain domain = new NamedDomain(key, name, fallbacks, options);
    return store(batch, DomainRules.create(domains(), domain));
  }

  public Domains.Changed change(Batch batch, int number, UnaryOperator<NamedDomain> change) {
    return store(batch, DomainRules.change(domains(), number, change));
  }

  /** Writes what has changed. The options come last, so a crash leaves none without a domain. */
  private <O> O store(Batch batch, O outcome) {
    if (outcome instanceof Domains.Saved(NamedDomain domain)) {
      Optional<NamedDomain> before = domains().of(domain.number());
      if (before.filter(old -> old.fallbacks().equals(domain.fallbacks())).isEmpty()) {
        NamedDomain plain = domain.withOptions(DomainOptions.NONE);
        appendTwice(batch, new JournalRecord.DomainSet(plain, now.get()));
      }
      DomainOptions options = domain.options();
      if (!options.equals(before.map(NamedDomain::options).orElse(DomainOptions.NONE))) {
        appendTwice(batch, new JournalRecord.DomainOptionsSet(domain.number(), options, now.get()));
      }
    }
    return outcome;
  }

  /** Blocks new links on a domain. Returns false if the domain is missing or already blocked. */
  public boolean close(int number) {
    return domains().of(number).isPresent() && closed.add(number);
  }

  /** Allows new links on a domain again. Thread-safe. */
  public void reopen(int number) {
    closed.remove(number);
  }

  /** Deletes a domain. The domain must have no links, and {@link #close} must be called first. */
  public Domains.Removed remove(Batch batch, int number) {
    Optional<NamedDomain> found = domains().of(number);
    if (found.isEmpty()) {
      return new Domains.Missing();
    }
    appendTwice(batch, new JournalRecord.DomainRemoved(number, now.get()));
    return new Domains.Gone(found.get());
  }

  /** Prevents the reuse of domain numbers whose records the journal may have lost. */
  public void useUpNumbers(Batch batch) {
    int last = table().nextNumber() - 1;
    if (last > DomainKey.DEFAULT_NUMBER && domains().of(last).isEmpty()) {
      append(batch, new JournalRecord.DomainRemoved(last, now.get()));
    }
  }

  private DomainList domains() {
    return table().current();
  }

  /**
   * Writes the record twice, so that one damaged byte cannot hide all links of a domain. The batch
   * is always synced, because durable links may depend on the domain.
   */
  private void appendTwice(Batch batch, JournalRecord.OfDomain record) {
    batch.mustSync();
    append(batch, record);
    append(batch, record);
  }
}

package gotourl.store.embedded.record;

import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.NamedDomain;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The table of domains, restored from the journal. One thread writes it (first recovery, then the
 * save loop), and any thread may read it.
 */
public final class DomainTable implements AuxiliaryTable<DomainTable, JournalRecord.OfDomain> {

  static final int MAX_NUMBER = Integer.MAX_VALUE - 1;

  private static final int FIRST_NUMBER = DomainKey.DEFAULT_NUMBER + 1;

  /** The newest record of each domain. An unconfigured default domain has no record. */
  private final NavigableMap<Integer, JournalRecord.DomainSet> byNumber =
      new ConcurrentSkipListMap<>();

  /** The newest options of each domain that has ever had any. */
  private final NavigableMap<Integer, JournalRecord.DomainOptionsSet> options =
      new ConcurrentSkipListMap<>();

  private volatile int nextNumber = FIRST_NUMBER;

  private DomainKey ofDefault = DomainKey.ofDefault(false);

  private volatile DomainList list = list();

  /** Sets the default domain, including whether its short codes are case-insensitive. */
  public void ofDefault(DomainKey domain) {
    ofDefault = domain;
    list = list();
  }

  @Override
  public DomainTable copy() {
    DomainTable copy = new DomainTable();
    copy.byNumber.putAll(byNumber);
    copy.options.putAll(options);
    copy.nextNumber = nextNumber;
    copy.ofDefault(ofDefault);
    return copy;
  }

  @Override
  public void apply(JournalRecord.OfDomain record) {
    switch (record) {
      case JournalRecord.DomainSet set -> byNumber.put(set.number(), set);
      case JournalRecord.DomainOptionsSet set -> options.put(set.number(), set);
      case JournalRecord.DomainRemoved removed -> {
        byNumber.remove(removed.number());
        options.remove(removed.number());
      }
    }
    raiseNextNumber(record.number() + 1L);
    list = list();
  }

  private DomainList list() {
    NamedDomain first = NamedDomain.ofDefault(ofDefault);
    List<NamedDomain> others = new ArrayList<>();
    for (JournalRecord.DomainSet set : byNumber.values()) {
      if (set.number() == DomainKey.DEFAULT_NUMBER) {
        first = first.withFallbacks(set.domain().fallbacks());
      } else {
        others.add(withOptions(set.domain()));
      }
    }
    return new DomainList(withOptions(first), others);
  }

  private NamedDomain withOptions(NamedDomain domain) {
    JournalRecord.DomainOptionsSet set = options.get(domain.number());
    return set == null ? domain : domain.withOptions(set.options());
  }

  public DomainList current() {
    return list;
  }

  /** Returns the next free number, which exceeds {@link #MAX_NUMBER} if none is left. */
  public int nextNumber() {
    return nextNumber;
  }

  private void raiseNextNumber(long atLeast) {
    if (atLeast > nextNumber) {
      nextNumber = (int) Math.min(atLeast, MAX_NUMBER + 1L);
    }
  }

  /** Skips all domain numbers that a damaged journal range of this size may have used. */
  public void skipPossiblyUsedNumbers(long damagedBytes) {
    raiseNextNumber(nextNumber + 1 + damagedBytes / DomainCodec.MIN_FRAME_BYTES);
  }

  /** Returns records that rebuild this table. The caller must prevent concurrent writes. */
  public List<JournalRecord.OfDomain> records() {
    List<JournalRecord.OfDomain> records = new ArrayList<>(byNumber.values());
    records.addAll(options.values());
    DomainTable rebuilt = new DomainTable();
    records.forEach(rebuilt::apply);
    records.addAll(usedUpBeyond(rebuilt, Instant.EPOCH));
    return records;
  }

  /** Returns the records that make {@code other} skip every domain number used in this table. */
  public List<JournalRecord.OfDomain> usedUpBeyond(DomainTable other, Instant current) {
    return nextNumber > other.nextNumber && !byNumber.containsKey(nextNumber - 1)
        ? List.of(new JournalRecord.DomainRemoved(nextNumber - 1, current))
        : List.of();
  }

  /**
   * Returns whether compaction must keep this record: a domain's newest of its kind, or a removal.
   */
  public boolean isNeeded(JournalRecord.OfDomain record) {
    return switch (record) {
      case JournalRecord.DomainSet set ->
          // Read nextNumber before byNumber, because the writer thread updates nextNumber last.
          set.number() >= nextNumber || set.equals(byNumber.get(set.number()));
      case JournalRecord.DomainOptionsSet set ->
          set.number() >= nextNumber || set.equals(options.get(set.number()));
      case JournalRecord.DomainRemoved _ -> true;
    };
  }
}

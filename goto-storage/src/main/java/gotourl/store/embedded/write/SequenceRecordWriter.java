package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.LinkStore;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.code.SequenceFork;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.LinkChange;
import gotourl.store.embedded.table.StoreTables;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Writes the store's identity and sequence claims to the journal. Only the save loop may use this
 * class.
 */
public final class SequenceRecordWriter {

  private final StoreTables saved;
  private final Supplier<Instant> now;
  private final RandomGenerator random;
  private final ByteBuffer payload = ByteBuffer.allocate(RecordCodec.FRAME_OVERHEAD_BYTES);

  /** The next unclaimed number of each sequence that the current batch has changed. */
  private final Map<Integer, Long> claimed = new HashMap<>();

  /** Whether the current batch has already moved the code sequences (see {@link #fork}). */
  private boolean hasForked;

  SequenceRecordWriter(StoreTables saved, Supplier<Instant> now, RandomGenerator random) {
    this.saved = saved;
    this.now = now;
    this.random = random;
  }

  void forget() {
    claimed.clear();
    hasForked = false;
  }

  /**
   * Writes the identity record of the store twice, so that the generator's secret survives a
   * flipped bit.
   */
  public LinkChange identify(Batch batch, JournalRecord.StoreIdentity identity) {
    batch.mustSync();
    for (int copies = 0; copies < 2; copies++) {
      payload.clear();
      append(batch, RecordCodec.encodeBirth(payload, batch.segment(), identity, now.get()));
    }
    return new LinkChange.Identified(identity);
  }

  /** The first unclaimed number of the sequence, including earlier saves in the batch. */
  public long claimed(int sequence) {
    return claimed.getOrDefault(sequence, saved.claimed(sequence));
  }

  /**
   * Continues another store's code sequences. Returns empty if this store has already generated
   * codes with a different secret.
   */
  public Optional<LinkChange> adopt(Batch batch, Generator generator) {
    JournalRecord.StoreIdentity identity = saved.identity();
    boolean isSame = Arrays.equals(identity.secret(), generator.secret());
    if (!isSame && hasGenerated()) {
      return Optional.empty();
    }
    List<LinkChange> changes = new ArrayList<>();
    if (!isSame) {
      changes.add(
          identify(
              batch, new JournalRecord.StoreIdentity(identity.foldsCase(), generator.secret())));
    }
    for (int sequence = 0; sequence < generator.next().size(); sequence++) {
      long theirs = generator.next().get(sequence);
      if (isSame ? follows(sequence, theirs) : theirs > claimed(sequence)) {
        changes.add(claim(batch, sequence, theirs));
      }
    }
    return Optional.of(new LinkChange.Several(changes));
  }

  /**
   * Returns whether adopting the generator would make both stores generate the same codes.
   * Thread-safe.
   */
  public boolean wouldAdopt(Generator generator) {
    return Arrays.equals(saved.identity().secret(), generator.secret())
        ? IntStream.rangeClosed(0, CodeGenerator.MAX_LENGTH)
            .anyMatch(sequence -> follows(sequence, generator.next().get(sequence)))
        : IntStream.range(0, LinkStore.NUMBERS).allMatch(sequence -> saved.claimed(sequence) == 0);
  }

  private boolean follows(int sequence, long theirs) {
    return sequence <= CodeGenerator.MAX_LENGTH
        && SequenceFork.follows(
            sequence, saved.identity().foldsCase(), saved.claimed(sequence), theirs);
  }

  private boolean hasGenerated() {
    return IntStream.range(0, LinkStore.NUMBERS).anyMatch(sequence -> claimed(sequence) > 0);
  }

  /**
   * Moves every code sequence to a new position, so that a copied data directory does not generate
   * the same codes as the original. Returns an empty list if the sequences do not need to be moved
   * or have already been moved.
   */
  public List<LinkChange> fork(Batch batch) {
    if (hasForked || !saved.needsFork()) {
      return List.of();
    }
    hasForked = true;
    boolean foldsCase = saved.identity().foldsCase();
    List<LinkChange> changes = new ArrayList<>();
    for (int sequence = 0; sequence <= CodeGenerator.MAX_LENGTH; sequence++) {
      long next = SequenceFork.next(sequence, foldsCase, claimed(sequence), random);
      // Write the claim twice. If damage hid the only copy, this store would generate the same
      // codes as the data directory that it was copied from.
      changes.add(claim(batch, sequence, next));
      changes.add(claim(batch, sequence, next));
    }
    changes.add(LinkChange.Forked.FORKED);
    return List.copyOf(changes);
  }

  public LinkChange claim(Batch batch, int sequence, long next) {
    // Always sync claim records. Otherwise a power failure could cause published short codes to be
    // reused.
    batch.mustSync();
    payload.clear();
    append(batch, RecordCodec.encodeClaim(payload, new JournalRecord.Claim(sequence, next)));
    claimed.put(sequence, next);
    return new LinkChange.Claimed(sequence, next);
  }

  private void append(Batch batch, int kind) {
    batch.append(kind, payload.array(), payload.position());
  }
}

package gotourl.store.embedded;

import gotourl.owner.Owner;
import gotourl.store.embedded.index.NumberIndex;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.BitSet;
import java.util.Set;

/**
 * Stores a 16-bit fingerprint of each link's owner by link number, so that a search by owner reads
 * only the frames that are likely to match. It takes 2 bytes per link off the heap, and nothing
 * while no link has an owner. One thread writes it (first recovery, then the save loop), and any
 * thread may read it.
 *
 * <p>An owner has a different fingerprint in each block of link numbers. A search therefore gets
 * about one false positive per owner in 65,535 links, however the links are distributed. With fixed
 * fingerprints, a user who collided with the owner of most links would always have to read them.
 */
final class OwnerIndex {

  private static final int BITS = 16;
  private static final int MASK = (1 << BITS) - 1;
  private static final int PER_WORD = Long.SIZE / BITS;

  /** The fingerprint of {@link Owner#NONE}, which no other owner has. */
  private static final int NO_OWNER = 0;

  /** The words per checkpoint block (64 KiB). It divides the chunk size of {@link NumberIndex}. */
  private static final int CHECKPOINT_WORDS = 1 << 13;

  private final NumberIndex words = new NumberIndex();

  /** Sets a link's owner. Only the writer may call this. */
  void put(long number, Owner owner) {
    long before = words.get(number / PER_WORD);
    long fingerprint = fingerprint(owner, number / BlockSummaries.NUMBERS);
    long after = (before & ~((long) MASK << shift(number))) | (fingerprint << shift(number));
    if (after != before) {
      words.put(number / PER_WORD, after);
    }
  }

  private static int shift(long number) {
    return (int) (number % PER_WORD) * BITS;
  }

  /** Checkpoints store fingerprints, so changing this function requires a new checkpoint magic. */
  private static int fingerprint(Owner owner, long block) {
    if (owner.isNone()) {
      return NO_OWNER;
    }
    // This is the finalizer of SplitMix64.
    long mixed = (block << Integer.SIZE) ^ owner.text().hashCode();
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return 1 + Math.floorMod(mixed ^ (mixed >>> 31), MASK);
  }

  /** Selects all links of these owners, and a few others. */
  Preselection select(Set<Owner> owners) {
    return new Selection(owners.toArray(Owner[]::new));
  }

  private final class Selection implements Preselection {

    private final Owner[] owners;

    /** Marks the owners' fingerprints in the block that is being read. */
    private final boolean[] isWanted = new boolean[MASK + 1];

    private final BitSet selected = new BitSet(BlockSummaries.NUMBERS);

    Selection(Owner[] owners) {
      this.owners = owners;
    }

    @Override
    public BitSet numbers(long first, int count) {
      selected.clear();
      mark(first, true);
      long end = first + count;
      for (long at = first / PER_WORD; at * PER_WORD < end; at++) {
        long word = words.get(at);
        for (int i = 0; i < PER_WORD; i++) {
          if (isWanted[(int) (word >>> (i * BITS)) & MASK]) {
            long number = at * PER_WORD + i;
            if (number >= first && number < end) {
              selected.set((int) (number - first));
            }
          }
        }
      }
      mark(first, false);
      return selected;
    }

    private void mark(long first, boolean value) {
      for (Owner owner : owners) {
        isWanted[fingerprint(owner, first / BlockSummaries.NUMBERS)] = value;
      }
    }
  }

  /** Writes the index to a checkpoint, omitting the ranges without owners. Thread-safe. */
  void write(CheckpointWriter writer) throws IOException {
    long end = words.end();
    if (end == 0) {
      return;
    }
    ByteBuffer out = ByteBuffer.allocateDirect(CHECKPOINT_WORDS * Long.BYTES);
    for (long first = words.skipUnallocated(0);
        first < end;
        first = words.skipUnallocated(first + CHECKPOINT_WORDS)) {
      int count = (int) Math.min(CHECKPOINT_WORDS, end - first);
      boolean hasOwners = false;
      out.clear();
      for (int i = 0; i < count; i++) {
        long word = words.get(first + i);
        hasOwners |= word != 0;
        out.putLong(word);
      }
      if (hasOwners) {
        writer.block(CheckpointMap.Block.OWNERS, first, count, MemorySegment.ofBuffer(out.flip()));
      }
    }
  }

  /** Loads a checkpoint into the empty index. */
  void load(CheckpointFile file) throws IOException {
    for (CheckpointMap.Block block : file.map().blocks()) {
      if (block.shard() == CheckpointMap.Block.OWNERS) {
        LongBuffer in = file.block(block).asByteBuffer().asLongBuffer();
        long[] loaded = new long[in.remaining()];
        in.get(loaded);
        try {
          words.load(block.first(), loaded, loaded.length);
        } catch (IllegalArgumentException e) {
          throw new CheckpointFile.DamagedException("its owners are invalid: " + e);
        }
      }
    }
  }
}

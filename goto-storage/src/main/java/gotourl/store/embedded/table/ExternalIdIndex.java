package gotourl.store.embedded.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.store.embedded.index.LinkKeyIndex;
import gotourl.store.embedded.index.NumberEntry;
import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An index from the hash of an {@link ExternalId} to the number of its link, at 10 to 12.5 bytes
 * for each link that has one. Each candidate is verified, so an outdated entry is harmless. It is
 * part of the checkpoint, so that it is complete as soon as the store opens.
 *
 * <p>One thread writes it (first recovery, then the save loop), and any thread may read it.
 */
public final class ExternalIdIndex {

  private final LinkKeyIndex index = new LinkKeyIndex();
  private final LinkTable links;

  ExternalIdIndex(LinkTable links) {
    this.links = links;
  }

  private long hash(ExternalId id) {
    return links.keyHash().of(id.domain(), id.text().getBytes(UTF_8));
  }

  /** Adds a link's entry, unless it is present. */
  void add(ExternalId id, long number) {
    long hash = hash(id);
    if (index.find(hash, entry -> entry == entry(number)) == LinkKeyIndex.NONE) {
      index.add(hash, entry(number));
    }
  }

  void remove(ExternalId id, long number) {
    boolean _ = index.remove(hash(id), entry(number));
  }

  /** Records a change. A deleted link has a null {@code to}. */
  void changed(Link from, @Nullable Link to) {
    if (to != null) {
      ExternalId.onlyOf(to, from).ifPresent(id -> add(id, to.number()));
    }
    (to == null ? ExternalId.of(from) : ExternalId.onlyOf(from, to))
        .ifPresent(id -> remove(id, from.number()));
  }

  /** Returns the numbers of the links that may have this ID. */
  public List<Long> candidates(ExternalId id) {
    List<Long> numbers = new ArrayList<>(1);
    long _ =
        index.find(
            hash(id),
            entry -> {
              numbers.add(number(entry));
              return false;
            });
    return numbers;
  }

  public Optional<Link> find(ExternalId id) {
    List<Long> numbers = candidates(id);
    // A change of the code moves the ID to another number, which a second look finds.
    return find(id, numbers).or(() -> find(id, numbers.isEmpty() ? numbers : candidates(id)));
  }

  private Optional<Link> find(ExternalId id, List<Long> numbers) {
    for (long number : numbers) {
      Link link = links.find(number);
      if (link != null && id.isOf(link)) {
        return Optional.of(link);
      }
    }
    return Optional.empty();
  }

  boolean isEmpty() {
    return index.size() == 0;
  }

  /** Returns the off-heap size of the index. */
  public long bytes() {
    return index.bytes();
  }

  /** Writes the index to a checkpoint, without the entries that have outlived their links. */
  public void write(CheckpointWriter writer) throws IOException {
    writer.shards(
        index,
        CheckpointMap.Block.EXTERNAL_IDS,
        word -> NumberEntry.isLink(links.entry(number(NumberEntry.position(word)))));
  }

  /** Loads a checkpoint into the empty index. */
  void load(CheckpointFile file) throws IOException {
    for (CheckpointMap.Block block : file.map().blocks()) {
      if (block.shard() >= CheckpointMap.Block.EXTERNAL_IDS) {
        try {
          long[] words = file.block(block).toArray(ValueLayout.JAVA_LONG_UNALIGNED);
          index.load(block.shard() - CheckpointMap.Block.EXTERNAL_IDS, words, words.length);
        } catch (IndexOutOfBoundsException | IllegalArgumentException | IllegalStateException e) {
          throw new CheckpointFile.DamagedException("its index of external IDs is invalid: " + e);
        }
      }
    }
  }

  /** Offsets a link number for storage in a {@link LinkKeyIndex}, which cannot store 0. */
  private static long entry(long number) {
    return number + LinkKeyIndex.MIN_POSITION;
  }

  private static long number(long entry) {
    return entry - LinkKeyIndex.MIN_POSITION;
  }
}

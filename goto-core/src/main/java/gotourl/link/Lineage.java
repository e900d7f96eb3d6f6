package gotourl.link;

import gotourl.io.Varint;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of a link's identity that outlasts its codes and its history. Each code has a record
 * with its own number, and clicks and versions are stored under the number of the code that was
 * current at the time. Only the stores set a lineage, because the numbers mean nothing in another
 * store.
 *
 * @param first the link's number before its first code change, or {@link #NO_NUMBER}
 * @param deletedCodes the numbers of the aliases and previous codes that were deleted, whose clicks
 *     and versions still belong to the link, in the order of their deletion
 * @param abTests the stages of the link's A/B tests, oldest first
 */
public record Lineage(long first, List<Long> deletedCodes, List<AbTestStage> abTests) {

  /** The value of {@link #first} for a link that still has its first number. */
  public static final long NO_NUMBER = -1;

  /** The limit on {@link #deletedCodes}, with which the largest link fits in a journal record. */
  public static final int MAX_DELETED_CODES = 100;

  public static final Lineage NONE = new Lineage(NO_NUMBER, List.of(), List.of());

  /** Precedes each encoded stage, in place of the number of a deleted code. */
  private static final long STAGE = -1;

  public Lineage {
    deletedCodes = List.copyOf(deletedCodes);
    abTests = List.copyOf(abTests);
  }

  Lineage withFirst(long number) {
    return new Lineage(number, deletedCodes, abTests);
  }

  /**
   * Adds a deleted code, and drops the oldest one beyond the limit. {@link LinkStore#findClicked}
   * reaches the link through the codes that were deleted later, so those must stay.
   */
  Lineage withDeletedCode(long number) {
    List<Long> all = Stream.concat(deletedCodes.stream(), Stream.of(number)).distinct().toList();
    return new Lineage(
        first, all.subList(Math.max(0, all.size() - MAX_DELETED_CODES), all.size()), abTests);
  }

  /** Returns the lineage after a change, which may have begun, altered or ended an A/B test. */
  Lineage after(Link before, Link next) {
    return new Lineage(first, deletedCodes, AbTestStage.after(before, next));
  }

  /** Encodes the lineage for both engines. The result is empty for {@link #NONE}. */
  public byte[] toBytes() {
    if (equals(NONE)) {
      return new byte[0];
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Varint.write(out, first + 1);
    deletedCodes.forEach(number -> Varint.write(out, number));
    for (AbTestStage stage : abTests) {
      Varint.write(out, STAGE);
      out.writeBytes(stage.toBytes());
    }
    return out.toByteArray();
  }

  /** Decodes the remaining bytes of the buffer. */
  public static Lineage read(ByteBuffer in) {
    if (!in.hasRemaining()) {
      return NONE;
    }
    long first = Varint.read(in) - 1;
    List<Long> deleted = new ArrayList<>();
    List<AbTestStage> stages = new ArrayList<>();
    while (in.hasRemaining()) {
      long number = Varint.read(in);
      if (number == STAGE) {
        stages.add(AbTestStage.read(in));
      } else {
        deleted.add(number);
      }
    }
    return new Lineage(first, deleted, stages);
  }
}

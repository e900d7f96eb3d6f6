package gotourl.link.code;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;

/**
 * Distinguishes generated codes from custom codes. A link does not record which kind of code it
 * has. However, the generator can map a code back to its sequence number, so a code counts as
 * generated if that number has been used.
 *
 * <p>A custom code can map to a used number by chance (one in 35,000 seven-character codes in a
 * store of 100 million links). If a store's sequence has been {@linkplain SequenceFork forked} more
 * than once, codes generated between the first and the last fork count as custom.
 */
public final class GeneratedCodes {

  private static final int SEQUENTIAL = 0;

  /**
   * The minimum allowance for sequence numbers that were skipped because of crashes. It is added to
   * the link count when estimating how many numbers have been used.
   */
  private static final long SKIPPED = 1 << 16;

  private static final int SKIPPED_PARTS = 8;

  private final CodeGenerator generator;
  private final IntToLongFunction claimed;
  private final LongSupplier links;

  /**
   * Creates a classifier for the codes of one store.
   *
   * @param claimed returns the first unreserved number of a sequence
   * @param links returns an upper bound on the number of links ever created
   */
  public GeneratedCodes(CodeGenerator generator, IntToLongFunction claimed, LongSupplier links) {
    this.generator = generator;
    this.claimed = claimed;
    this.links = links;
  }

  /** Returns whether the code was generated, with or without a prefix. */
  public boolean isGenerated(String code) {
    if (hasGenerated(SEQUENTIAL) && isUsed(SEQUENTIAL, generator.sequentialNumber(code))) {
      return true;
    }
    int length = Math.min(code.length(), CodeGenerator.MAX_LENGTH);
    for (int i = CodeGenerator.MIN_LENGTH; i <= length; i++) {
      // A copied store claims all very short codes without using them, and nearly every custom code
      // ends with one. They are easy to guess anyway.
      if (hasGenerated(i)
          && claimed.applyAsLong(i) < generator.capacity(i)
          && isUsed(i, generator.sequence(code.substring(code.length() - i)))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the generated codes that differ from this one at most in the case of their generated
   * part.
   */
  public List<String> inAnyCase(String code) {
    List<String> spellings = new ArrayList<>(List.of(code));
    for (int at = Math.max(0, code.length() - CodeGenerator.MAX_LENGTH); at < code.length(); at++) {
      char letter = code.charAt(at);
      if (letter < 0x80 && Character.isLetter(letter)) {
        for (String spelling : List.copyOf(spellings)) {
          spellings.add(
              spelling.substring(0, at)
                  + (char) (letter ^ ('a' - 'A'))
                  + spelling.substring(at + 1));
        }
      }
    }
    return spellings.stream().filter(this::isGenerated).toList();
  }

  private boolean hasGenerated(int sequence) {
    return !SequenceFork.isUnused(sequence, generator.foldsCase(), claimed.applyAsLong(sequence));
  }

  /**
   * Estimates whether this sequence number was used for a link. Used numbers lie in a range
   * starting at 0 and, in a copied store, in a second range just below the first unreserved number.
   * The ranges allow for the numbers that a {@link CodeAlphabet} skips, because any server may have
   * used one at any time.
   */
  private boolean isUsed(int sequence, long number) {
    long end = claimed.applyAsLong(sequence);
    if (number == CodeGenerator.NOT_GENERATED || number >= end) {
      return false;
    }
    long made = links.getAsLong();
    long piece = made + made / SKIPPED_PARTS + SKIPPED;
    if (number < piece || number >= end - piece) {
      return true; // The usual case needs no further arithmetic.
    }
    return minCodes(sequence, 0, number) < piece || minCodes(sequence, number, end) <= piece;
  }

  /** Returns how many codes the numbers in a range yield with the smallest alphabet. */
  private double minCodes(int sequence, long from, long to) {
    return sequence == SEQUENTIAL
        ? (double) (neverSkippedBefore(to) - neverSkippedBefore(from))
        : (to - from) / CodeAlphabet.maxNumbersPerCode(sequence);
  }

  private long neverSkippedBefore(long number) {
    return CodeAlphabet.neverSkippedBefore(generator.sequential(number), generator.radix());
  }
}

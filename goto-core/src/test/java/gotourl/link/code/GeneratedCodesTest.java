package gotourl.link.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GeneratedCodesTest {

  private static final int LENGTH = 7;
  private static final int LINKS = 100_000;

  private final CodeGenerator generator =
      new CodeGenerator(new byte[CodeGenerator.SECRET_BYTES], false);

  private GeneratedCodes codes(long claimed) {
    return new GeneratedCodes(generator, sequence -> sequence == LENGTH ? claimed : 0, () -> LINKS);
  }

  @Test
  void issuedCodesAreRecognizedAsGenerated() {
    GeneratedCodes codes = codes(LINKS);
    for (int i = 0; i < LINKS; i += 997) {
      assertThat(codes.isGenerated(generator.code(LENGTH, i))).isTrue();
      assertThat(codes.isGenerated("spring-" + generator.code(LENGTH, i))).isTrue();
    }
  }

  @Test
  void codesThatAreNotIssuedYetAreNotGenerated() {
    assertThat(codes(LINKS).isGenerated(generator.code(LENGTH, LINKS))).isFalse();
  }

  @Test
  void customCodesAreNotGenerated() {
    GeneratedCodes codes = codes(LINKS);
    assertThat(new String[] {"Menu", "Sale2026", "Annual-Report", "über", "a"})
        .noneMatch(codes::isGenerated);
  }

  @Test
  void customCodesStayCustomInCopiesOfAStoreThatHasGeneratedOnlyLongCodes() {
    Random random = new Random(1);
    long[] next = new long[CodeGenerator.MAX_LENGTH + 1];
    next[LENGTH] = LINKS;
    GeneratedCodes codes = new GeneratedCodes(generator, sequence -> next[sequence], () -> LINKS);
    for (int copy = 0; copy < 3; copy++) {
      Arrays.setAll(next, sequence -> SequenceFork.next(sequence, false, next[sequence], random));

      assertThat(new String[] {"ab", "HR", "faq", "Annual-Report", "team/HR"})
          .noneMatch(codes::isGenerated);
      assertThat(IntStream.range(0, 2_000).mapToObj(year -> "Sale-" + (2_000 + year)))
          .noneMatch(codes::isGenerated);
      assertThat(codes.isGenerated(generator.code(LENGTH, 5))).isTrue();
    }
  }

  @Test
  void aCopyRecognizesShortCodesThatItOrItsOriginalHasGenerated() {
    Random random = new Random(1);
    long ofUsed = SequenceFork.next(5, false, 10, random);
    long ofUnused = SequenceFork.next(5, false, 0, random);

    assertThat(
            new GeneratedCodes(generator, each -> each == 5 ? ofUsed : 0, () -> 10)
                .isGenerated(generator.code(5, 9)))
        .isTrue();
    assertThat(
            new GeneratedCodes(generator, each -> each == 5 ? ofUnused + 1 : 0, () -> 1)
                .isGenerated(generator.code(5, ofUnused)))
        .isTrue();
  }

  @Test
  void randomCodesAreRecognizedDespiteSkippedLookAlikes() {
    int length = CodeGenerator.MAX_LENGTH;
    long links = 10_000_000;
    long used = (long) (links * Math.pow(62.0 / 56, length));
    long place = generator.capacity(length) / 2;
    GeneratedCodes codes =
        new GeneratedCodes(
            generator, sequence -> sequence == length ? place + used : 0, () -> links);
    assertThat(codes.isGenerated(generator.code(length, used))).isTrue();
    assertThat(codes.isGenerated(generator.code(length, place))).isTrue();
    assertThat(codes.isGenerated(generator.code(length, 2 * used))).isFalse();
    assertThat(codes.isGenerated(generator.code(length, place - used))).isFalse();
  }

  @Test
  void sequentialCodesAreRecognizedAcrossAJumpOverLookAlikes() {
    long end = generator.sequentialNumber("5m22229");
    GeneratedCodes codes = new GeneratedCodes(generator, each -> each == 0 ? end : 0, () -> 20);
    assertThat(new String[] {"5kZZZZa", "5m22228", "a"}).allMatch(codes::isGenerated);
    assertThat(new String[] {"5kaZZZa", "5m22229", "Menus"}).noneMatch(codes::isGenerated);
  }

  @Test
  void theCountOfNeverSkippedSequentialCodesIsExact() {
    for (boolean foldsCase : new boolean[] {false, true}) {
      CodeGenerator sequential = new CodeGenerator(new byte[CodeGenerator.SECRET_BYTES], foldsCase);
      long count = 0;
      for (int number = 0; number < 12_000; number++) {
        String code = sequential.sequential(number);
        assertThat(CodeAlphabet.neverSkippedBefore(code, sequential.radix())).isEqualTo(count);
        count += code.matches(".*[01lILO].*") ? 0 : 1;
      }
    }
  }

  /**
   * Codes are generated from consecutive numbers. A copy of a store, such as a restored backup,
   * jumps ahead to a distant number ({@code place}). It must recognize the codes from before the
   * jump and after it, but not the codes of the numbers that it skipped.
   */
  @Test
  void aCopyRecognizesTheCodesOfTheOriginalAndItsOwn() {
    long place = generator.capacity(LENGTH) / 2;
    GeneratedCodes codes = codes(place + LINKS);
    assertThat(codes.isGenerated(generator.code(LENGTH, 5))).isTrue();
    assertThat(codes.isGenerated(generator.code(LENGTH, place + 5))).isTrue();
    assertThat(codes.isGenerated(generator.code(LENGTH, place / 2))).isFalse();
  }
}

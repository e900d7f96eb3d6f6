package gotourl.transfer.file;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Seed;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CellSplitterTest {

  private static final String CHARACTERS = "aaab ü,,;\t\"\"\r\n\uD83D\uDE00";

  @Test
  void runsOfCharactersAreSplitLikeSingleCharacters() {
    Random random = new Random(Seed.next("CellSplitterTest"));
    for (int round = 0; round < Seed.rounds(5_000, 500_000); round++) {
      char separator = ",;\t".charAt(random.nextInt(3));
      char[] row = row(random);
      CellSplitter singly = new CellSplitter(separator);
      for (char c : row) {
        singly.add(c);
      }
      CellSplitter inRuns = new CellSplitter(separator);
      int at = 0;
      while (at < row.length) {
        int end = inRuns.addOrdinary(row, at, random.nextInt(at, row.length) + 1);
        if (end == at) {
          inRuns.add(row[end++]);
        }
        at = end;
      }
      assertThat(result(inRuns)).isEqualTo(result(singly));
    }
  }

  /** Returns a short row, or occasionally one that is close to a length limit. */
  private static char[] row(Random random) {
    StringBuilder row = new StringBuilder();
    if (random.nextInt(100) == 0) {
      int limit = CellSplitter.MAX_ROW_CHARS;
      row.repeat('a', limit + 2 - random.nextInt(8));
    }
    for (int left = random.nextInt(16); left > 0; left--) {
      row.append(CHARACTERS.charAt(random.nextInt(CHARACTERS.length())));
    }
    return row.toString().toCharArray();
  }

  private static List<Object> result(CellSplitter splitter) {
    return List.of(
        splitter.end(),
        splitter.isQuoted(),
        splitter.isEmpty(),
        splitter.hasTextAfterQuote(),
        splitter.isRowTooLong());
  }
}

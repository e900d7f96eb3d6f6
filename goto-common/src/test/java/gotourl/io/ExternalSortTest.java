package gotourl.io;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.io.ExternalSort.Records;
import gotourl.io.ExternalSort.RunFormat;
import gotourl.support.Seed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ExternalSortTest {

  @Test
  void sortsRecordsInMemoryAndAcrossSeveralMergeLevels() throws IOException {
    Random random = new Random(Seed.next("ExternalSortTest"));
    for (int count : new int[] {0, 1, 1_000, 40_000}) {
      List<byte[]> records = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        byte[] record = new byte[random.nextInt(12)];
        // With few different bytes, many records have a long prefix in common.
        for (int at = 0; at < record.length; at++) {
          record[at] = (byte) (random.nextInt(3) - 1);
        }
        records.add(record);
      }
      List<byte[]> read = new ArrayList<>();
      // This memory limit fits about 100 records into each sorted run, so the largest test case
      // needs several levels of merging.
      try (ExternalSort sort = new ExternalSort(RunFormat.COMPRESSED, 2_700)) {
        for (byte[] record : records) {
          sort.add(record);
        }
        assertThat(sort.isEmpty()).isEqualTo(count == 0);
        Records sorted = sort.sorted();
        for (byte[] next = sorted.next(); next != null; next = sorted.next()) {
          read.add(next);
        }
      }
      records.sort(Arrays::compareUnsigned);
      assertThat(read).usingElementComparator(Arrays::compareUnsigned).isEqualTo(records);
    }
  }
}

package gotourl.store.clicks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.journal.Disk;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which click files a mirror links, copies, keeps and deletes. */
class ClickBackupFilesTest {

  private static final String MONTH = "2026-11.parquet";
  private static final String OLDER = "2026-10.parquet";
  private static final String DELTA = "%019d-%019d.parquet".formatted(0, 5);

  private final SimDisk source = new SimDisk(1);
  private final SimDisk target = new SimDisk(2);

  /** Keeps monthly and delta files on one disk, so that one fault counter covers both. */
  private static ClickDisks disks(Disk disk) {
    return new ClickDisks(new ClickDirectories(disk, new SimDisk(3), disk), new SimDisk(4));
  }

  private static long copyOnce(Disk from, Disk to) throws IOException {
    try (ClickCopy copy = new ClickCopy(disks(from), disks(to))) {
      return copy.update();
    }
  }

  @Test
  void monthsAreLinkedAndOnlyMergedFilesAreDeleted() throws IOException {
    source.plant(MONTH, new byte[9]);
    List.of(OLDER, DELTA, "notes.txt").forEach(name -> target.plant(name, new byte[1]));
    assertThat(copyOnce(source, target)).isZero();
    assertThat(target.list()).containsExactlyInAnyOrder(MONTH, OLDER, "notes.txt");
    assertThat(target.identity(MONTH)).isEqualTo(source.identity(MONTH));
  }

  @Test
  void aLaterBackupCopiesOnlyChangedMonths() throws IOException {
    target.shareNoFiles();
    source.plant(OLDER, new byte[9]);
    source.plant(MONTH, new byte[2]);
    assertThat(copyOnce(source, target)).isEqualTo(11);
    source.plant(MONTH, new byte[] {1, 2});
    assertThat(copyOnce(source, target)).isEqualTo(2);
  }

  @Test
  void anUpdateCanBeRepeatedAfterAnErrorAtAnyOperation() throws IOException {
    source.plant(OLDER, new byte[9]);
    source.plant(MONTH, new byte[9]);
    for (int operation = 0; operation < 10; operation++) {
      SimDisk failing = new SimDisk(operation);
      failing.shareNoFiles();
      List.of(MONTH, OLDER, DELTA).forEach(name -> failing.plant(name, new byte[1]));
      failing.faultAfter(operation, SimDisk.Fault.ERROR);
      try (ClickCopy copy = new ClickCopy(disks(source), disks(failing))) {
        assertThatThrownBy(copy::update).isInstanceOf(IOException.class);
        assertThat(failing.list()).contains(DELTA);
        failing.heal();
        copy.update();
        long operations = failing.operations();
        copy.update();
        assertThat(failing.operations()).as("writes while idle").isEqualTo(operations);
      }
      assertThat(failing.list()).containsExactlyInAnyOrder(MONTH, OLDER);
      assertThat(failing.bytes(MONTH)).hasSize(9).isEqualTo(failing.bytes(OLDER));
    }
  }

  @Test
  void anUnreadableMonthIsSkippedAndItsEarlierCopyIsKept() throws IOException {
    source.plant(OLDER, new byte[9]);
    source.plant(MONTH, new byte[9]);
    Disk.Reader broken =
        proxy(
            Disk.Reader.class,
            (_, method, _) ->
                switch (method.getName()) {
                  case "size" -> 9L;
                  case "close" -> null;
                  default -> throw new IOException("Input/output error");
                });
    Disk damaged =
        proxy(
            Disk.class,
            (_, method, arguments) ->
                method.getName().equals("open") && arguments[0].equals(MONTH)
                    ? broken
                    : method.invoke(source, arguments));
    assertThat(copyOnce(damaged, target)).isEqualTo(9);
    assertThat(target.list()).containsExactly(OLDER);
    target.plant(MONTH, new byte[3]);
    assertThat(copyOnce(damaged, target)).isZero();
    assertThat(target.bytes(MONTH)).hasSize(3);
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}

package gotourl.transfer.file.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Allows only appending to the names of a column, or a new generation for the code and the target,
 * so that a new name never displaces a released one. Each release has a file with one line of names
 * for each column.
 */
class ReleasedColumnNamesTest {

  private static final List<String> RELEASES =
      List.of("0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0");
  private static final Path LISTS = Path.of("goto-transfer/src/test/resources/released");

  @Test
  void noNameDisplacesThoseOfAnEarlierRelease() throws IOException {
    Map<String, List<String>> released = new HashMap<>();
    for (String release : RELEASES) {
      for (String line : Files.readAllLines(LISTS.resolve("columns-" + release + ".txt"))) {
        // The releases only warned that they ignored targeting, so its names displace nothing.
        List<String> names = List.of(line.replaceFirst("^targeting .*", "targeting").split(" "));
        TableColumn ranked = TableColumn.named(names.getFirst(), false).orElseThrow();
        if (List.of(TableColumn.CODE, TableColumn.TARGET).contains(ranked)) {
          assertThat(ranked.names())
              .filteredOn(name -> TableColumn.generation(name) <= RELEASES.indexOf(release))
              .containsExactlyElementsOf(names.stream().map(ColumnName::normalize).toList());
          continue;
        }
        List<String> known = released.computeIfAbsent(names.getFirst(), _ -> new ArrayList<>());
        for (String name : names.stream().filter(each -> !known.contains(each)).toList()) {
          TableColumn column = TableColumn.named(name, false).orElseThrow();

          assertThat(column.label()).as(name).isEqualTo(names.getFirst());
          assertThat(column.rank(name)).as("the rank of %s", name).isEqualTo(known.size());
          known.add(name);
        }
      }
    }
  }
}

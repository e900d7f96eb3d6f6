package gotourl.click;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.click.SourceTable.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class SourceTableTest {

  @Test
  void theLongestDomainWins() {
    SourceTable table = new SourceTable("A | search | a.com\nB | email | mail.a.*");
    assertThat(table.find("m.a.com").map(Source::name)).contains("A");
    assertThat(table.find("m.mail.a.com").map(Source::name)).contains("B");
  }

  @Test
  void rejectsInvalidLinesAndValuesOfTwoSources() {
    assertThatThrownBy(() -> new SourceTable("A | search"))
        .hasMessage("expected three or four fields: A | search");
    assertThatThrownBy(() -> new SourceTable("A | search | a.com\nB | search | | a.com"))
        .hasMessageStartingWith("a.com belongs to both");
  }

  @Test
  void theChecksumIsTheCrc32OfTheText() {
    assertThat(new SourceTable("A | search | a.com").checksum()).isEqualTo(0x0BBC890B);
    assertThat(new SourceTable("A | social | a.com").checksum()).isEqualTo(0x0916B30C);
  }

  @Test
  void everyBuiltInValueMapsToItsSource() throws IOException {
    List<String> lines =
        Files.readAllLines(Path.of("goto-core/src/main/resources/gotourl/click/sources.txt"))
            .stream()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    assertThat(lines).hasSizeGreaterThan(100);
    for (String line : lines) {
      String[] fields = line.split(" \\| ", 3);
      assertThat(Attribution.normalizeSource(fields[0])).isEqualTo(fields[0]);
      for (String value : fields[2].replace('|', ' ').strip().split(" +", -1)) {
        assertThat(Attribution.normalizeSource(value.replace(".*", ".co.nz")))
            .as(value)
            .isEqualTo(fields[0]);
      }
    }
  }
}

package gotourl.transfer.model;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Row.RowPosition;
import org.junit.jupiter.api.Test;

class ReportedNamesTest {

  @Test
  void oneWarningListsTheFirstTwentyNames() {
    ReportedNames names = new ReportedNames();
    assertThat(names.warning("ignored", Code.IGNORED_COLUMNS)).isEmpty();
    for (int line = 1; line <= 21; line++) {
      names.add(new RowPosition(RowPosition.Unit.LINE, line), "n" + line);
    }
    Row.Warning warning = names.warning("ignored", Code.IGNORED_COLUMNS).orElseThrow();
    assertThat(warning.position()).isEqualTo(new RowPosition(RowPosition.Unit.LINE, 1));
    assertThat(warning.message()).startsWith("ignored: \"n1\", ").endsWith("\"n20\" and more");
  }
}

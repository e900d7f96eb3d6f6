package gotourl.transfer.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class SourceValueTest {

  @Test
  void countsAreReadAsSpreadsheetsWriteThem() throws InvalidRowException {
    for (String count :
        List.of("1234", "1,234", "1.234", "1 234", "1'234", "1\u00A0234", "1234.0", "1.234E+03")) {
      assertThat(SourceValue.count(count)).as(count).isEqualTo(1234);
    }
    assertThat(SourceValue.count("1,234,567")).isEqualTo(1_234_567);
    assertThat(SourceValue.count(" ")).isZero();
  }

  @Test
  void invalidCountsAreRefused() {
    for (String text : List.of("-1", "1.5", "1,23", "1,234.567", "12k", "many", "1.2345E+02")) {
      assertThatThrownBy(() -> SourceValue.count(text))
          .as(text)
          .isInstanceOf(InvalidRowException.class);
    }
  }

  @Test
  void flagsAreReadAsDatabasesAndPeopleWriteThem() throws InvalidRowException {
    for (String yes : List.of("true", "TRUE", "t", "yes", "1", "WAHR", "oui", "sí")) {
      assertThat(SourceValue.flag(yes)).as(yes).isTrue();
    }
    for (String no : List.of("false", "f", "No", "0", "FALSCH", "nein", "non")) {
      assertThat(SourceValue.flag(no)).as(no).isFalse();
    }
  }
}

package gotourl.transfer.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RespellingTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          007                  | 7
          1.10                 | 1.1
          1,50                 | 1,5
          100,200              | 100200
          1.000                | 1000
          1e5                  | 1,00E+05
          5123456789012        | 5.12346E+12
          5123456789012        | 5,12346E+12
          12345678901234567890 | 12345678901234500000
          12345678901234567890 | 1.23456789012346E+019
          0.123456789012       | 0.123456789
          12e345               | 1,79769313486232E+308
          50%                  | 50.00%
          5.5%                 | 0.055
          1 1/3                | 1.33333333333333
          $12345               | $12,345.00
          5 €                  | 5
          (5)                  | -5
          true                 | WAHR
          1/2                  | 01/02/27
          1/2                  | 2-Jan
          1.2.3                | 01.02.03
          2024-01              | Jan-24
          2024-01-31           | 1/31/2024
          2024-01-31 12:00     | 31.01.2024 12:00
          12-24                | 24. Dez
          mar1                 | 01. Mrz
          January 2027         | Jan-27
          13:30                | 01:30:00 PM
          """)
  void aSpreadsheetMayRespellAValue(String text, String cell) {
    assertThat(Respelling.isPossible(text, cell)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4711                 | 4712
          4711                 | shop:4711
          1001                 | anna@example.org
          5123456789012        | 5123456789010
          12345678901234567890 | 12345678901234567891
          1.9                  | 2
          1.10                 | 1.11
          50                   | 50%
          true                 | FALSE
          2026-0041            | 2026-0042
          2026-0041            | 2026-0041-2
          2027-001             | 2027-002
          2026-12              | 2027-01
          12-24                | 12-25
          12-24                | 12-24 12-25
          2026,2027            | 2026
          2026,2027            | 2026, 2028
          1.1,1.2              | 1.1
          marketing-2026       | marketing 2026
          mar1                 | a1 b2
          007                  | ''
          Spring               | Summer
          """)
  void anyOtherChangeIsAnEdit(String text, String cell) {
    assertThat(Respelling.isPossible(text, cell)).isFalse();
  }
}

package gotourl.link.service;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.service.CodeSimilarity.Match;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CodeSimilarityTest {

  @ParameterizedTest
  @CsvSource({
    "JIRA,        jira,      SAME",
    "jira/ABC-1,  jira,      SAME",
    "j,           jira,      COMPLETION",
    "docs/a,      docs/api,  COMPLETION",
    "jria,        jira,      ONE_TYPO",
    "kira/ABC-1,  jira,      ONE_TYPO",
    "oncall,      on-call,   ONE_TYPO",
    "docs/apj,    docs/api,  ONE_TYPO",
    "grusse,      grüße,     SAME",
    "handbok,     Handbook,  ONE_TYPO",
    "hendbok,     handbook,  TWO_TYPOS",
    "wiki,        team-wiki, PART",
    "payroll2026, payroll,   PART",
    "hr,          it,        NONE",
    "hr,          pr,        NONE",
    "jora,        java,      NONE",
    "hundbak,     handbook,  NONE"
  })
  void ratesCodes(String typed, String code, Match expected) {
    assertThat(new CodeSimilarity(List.of(typed.split("/", -1))).of(code)).isEqualTo(expected);
  }
}

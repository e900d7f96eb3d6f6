package gotourl.visitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class UserAgentPatternsTest {

  @Test
  void findsAPatternAnywhere() {
    UserAgentPatterns patterns = patterns("Robot");
    assertThat(List.of("robot", "a robot", "robots", "rorobot")).allMatch(patterns::matches);
    assertThat(List.of("robo", "rob ot", "ro", "")).noneMatch(patterns::matches);
  }

  @Test
  void anchorsAPatternToTheStartOrEndOfTheText() {
    assertThat(patterns("^curl").matches("curl/8")).isTrue();
    assertThat(patterns("^curl").matches("lib curl/8")).isFalse();
    assertThat(patterns("Labs$").matches("ssl labs")).isTrue();
    assertThat(patterns("Labs$").matches("ssl labs 2")).isFalse();
    assertThat(patterns("one*two$").matches("one two two")).isTrue();
    assertThat(patterns("one*two$").matches("one two 2")).isFalse();
  }

  @Test
  void anchorsAPatternToTheStartOrEndOfAWord() {
    UserAgentPatterns java = patterns("<java>");
    assertThat(List.of("java", "java/17", "java1.1", "a (java)", "javascript java"))
        .allMatch(java::matches);
    assertThat(List.of("javascript", "rxjava/3")).noneMatch(java::matches);
  }

  @Test
  void aStarMatchesAnythingBetweenPartsInOrder() {
    assertThat(patterns("one*two").matches("one and two")).isTrue();
    assertThat(patterns("one*two").matches("onetwo")).isTrue();
    assertThat(patterns("one*two").matches("two and one")).isFalse();
    assertThat(patterns("one*net").matches("onet")).isFalse();
  }

  @Test
  void findsAllPatternsWithTheSameStart() {
    UserAgentPatterns patterns = patterns("Google-A", "Google-B", "Gooseberry");
    assertThat(List.of("google-a", "x google-b", "gooseberry")).allMatch(patterns::matches);
    assertThat(patterns.matches("google-c")).isFalse();
  }

  @Test
  void rejectsAPatternThatIsTooShortToIndex() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> patterns("<ab>"))
        .withMessageContaining("<ab>");
  }

  private static UserAgentPatterns patterns(String... lines) {
    return new UserAgentPatterns(List.of(lines));
  }
}

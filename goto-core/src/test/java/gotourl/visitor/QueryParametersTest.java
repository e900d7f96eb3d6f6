package gotourl.visitor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QueryParametersTest {

  @Test
  void aNameHasItsValues() {
    QueryParameters parameters = QueryParameters.of("a=1&b=2&a=3");
    assertThat(parameters.has("a", "1")).isTrue();
    assertThat(parameters.has("a", "3")).isTrue();
    assertThat(parameters.has("a", "2")).isFalse();
    assertThat(parameters.has("A", "1")).isFalse();
    assertThat(parameters.has("b")).isTrue();
    assertThat(parameters.has("c")).isFalse();
  }

  @Test
  void aNameAloneHasAnEmptyValue() {
    for (String query : new String[] {"a", "a=", "x&a", "a&x", "&a=&"}) {
      assertThat(QueryParameters.of(query).has("a")).as(query).isTrue();
      assertThat(QueryParameters.of(query).has("a", "")).as(query).isTrue();
      assertThat(QueryParameters.of(query).has("a", "x")).as(query).isFalse();
    }
  }

  @Test
  void namesAndValuesAreDecodedAsFormsAre() {
    QueryParameters parameters = QueryParameters.of("a%20b=c+d%2B&%C3%A4=%e4&x==y&%26=%3D");
    assertThat(parameters.has("a b", "c d+")).isTrue();
    assertThat(parameters.has("ä", "\uFFFD")).isTrue();
    assertThat(parameters.has("x", "=y")).isTrue();
    assertThat(parameters.has("&", "=")).isTrue();
  }

  @Test
  void toleratesMalformedQueries() {
    assertThat(QueryParameters.of("").has("")).isFalse();
    assertThat(QueryParameters.of("&&&").has("")).isFalse();
    assertThat(QueryParameters.of("=").has("", "")).isTrue();
    assertThat(QueryParameters.of("%=%2&%zz=%&%").has("%zz", "%")).isTrue();
    assertThat(QueryParameters.of("a=%٤٤").has("a", "%٤٤")).isTrue();
  }

  @Test
  void theNumberOfParametersIsLimited() {
    String most = "a=1&".repeat(QueryParameters.MAX_COUNT - 1);
    assertThat(QueryParameters.of(most + "last").has("last")).isTrue();
    assertThat(QueryParameters.of(most + "a&late").has("late")).isFalse();
  }
}

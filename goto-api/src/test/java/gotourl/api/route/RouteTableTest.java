package gotourl.api.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import gotourl.api.route.RouteTable.Match;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RouteTableTest {

  private record Row(String method, PathPattern path) implements Route {}

  private static final Row GET = new Row("GET", PathPattern.of("/files/{name...}"));
  private static final Row DELETE = new Row("DELETE", GET.path());
  private static final Row VERSION =
      new Row("POST", PathPattern.of("/files/{name...}/versions/{number}"));
  private static final Row USER = new Row("GET", PathPattern.of("/users/{id}"));

  private static Match<Row> match(String... path) {
    return new RouteTable<>(List.of(GET, DELETE, VERSION, USER)).match(List.of(path));
  }

  @Test
  void thePatternWithMoreLiteralsWins() {
    assertThat(match("files", "a", "b", "versions", "3"))
        .isEqualTo(new Match<>(List.of(VERSION), Map.of("name", "a/b", "number", "3")));
    assertThat(match("files", "versions", "3"))
        .isEqualTo(new Match<>(List.of(GET, DELETE), Map.of("name", "versions/3")));
  }

  @Test
  void aPlainVariableMatchesExactlyOneSegment() {
    assertThat(match("users", "a/b").variables()).containsEntry("id", "a/b");
    assertThat(match("users", "a", "b").routes()).isEmpty();
    assertThat(match("users").routes()).isEmpty();
  }

  @Test
  void headUsesTheGetRouteAndIsAllowedWithIt() {
    assertThat(match("files", "a").route("HEAD")).contains(GET);
    assertThat(match("files", "a").route("PUT")).isEmpty();
    assertThat(match("files", "a").allow()).isEqualTo("GET, HEAD, DELETE, OPTIONS");
    assertThat(match("files", "a", "versions", "3").allow()).isEqualTo("POST, OPTIONS");
  }

  @Test
  void rejectsAmbiguousTables() {
    assertThatIllegalArgumentException().isThrownBy(() -> new RouteTable<>(List.of(GET, GET)));
    assertThatIllegalArgumentException().isThrownBy(() -> PathPattern.of("/{a...}/{b...}"));
  }
}

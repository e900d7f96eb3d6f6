package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WebFilesTest {

  private static final Path SOURCE = Path.of("dashboard/src");

  /**
   * The one source script that is not served. Only the type checker reads it, and no script imports
   * it at run time.
   */
  private static final String TYPES = "types.js";

  private final WebFiles files = WebFiles.load();

  @Test
  void everyScriptStyleSheetAndImageIsDiscovered() throws IOException {
    try (Stream<Path> source = Files.walk(SOURCE)) {
      Set<String> paths =
          source
              .map(file -> SOURCE.relativize(file).toString().replace('\\', '/'))
              .filter(path -> path.matches(".*\\.(js|css)|.*/.*\\.svg") && !path.equals(TYPES))
              .collect(Collectors.toSet());
      assertThat(files.byPath().keySet())
          .filteredOn(path -> !path.startsWith("lib/"))
          .containsExactlyInAnyOrderElementsOf(paths);
    }
  }

  @Test
  void essentialFilesArePreloadedAndTheRestLoadOnDemand() {
    assertThat(files.preloaded())
        .startsWith("main.js")
        .contains("lib/lit-html.js", "texts/en.js")
        .doesNotHaveDuplicates()
        .doesNotContain("lib/uplot.js");
    assertThat(files.byPath()).containsKeys("style.css", "lib/uplot.css");
    assertThat(files.byPath().keySet()).containsAll(files.preloaded());
  }

  /**
   * The served libraries must not import "lit" by its package name. A browser cannot resolve such
   * an import to a file.
   */
  @Test
  void librariesHaveNoUnresolvedImports() {
    assertThat(files.byPath())
        .allSatisfy((path, bytes) ->
            assertThat(new String(bytes, UTF_8)).as(path).doesNotContain("from\"lit", "from 'lit"));
  }
}

package gotourl.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the size of the manual's pages and the links between them. */
class ManualPagesTest {

  /** A longer page should be split by topic. */
  private static final long MAX_PAGE_BYTES = 25_000;

  private static final Path README = Path.of("README.md");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

  /** Matches the target of a Markdown link or an HTML image, unless it has a scheme. */
  private static final Pattern RELATIVE_LINK =
      Pattern.compile("(?:]\\(| src=\"| srcset=\")(?![a-z]+:)([^)\"\\s]+)");

  static List<Path> manual() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("docs"))) {
      return files.filter(file -> file.toString().endsWith(".md")).sorted().toList();
    }
  }

  static Stream<Path> documents() throws IOException {
    return Stream.concat(
        manual().stream(),
        Stream.of(
            README, Path.of("CHANGELOG.md"), Path.of("CONTRIBUTING.md"), Path.of("SECURITY.md")));
  }

  @ParameterizedTest
  @MethodSource("manual")
  void pageIsAtMost25Kilobytes(Path page) throws IOException {
    assertThat(Files.size(page)).isLessThanOrEqualTo(MAX_PAGE_BYTES);
  }

  @ParameterizedTest
  @MethodSource("documents")
  void relativeLinksAndAnchorsResolve(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : find(RELATIVE_LINK, page)) {
      String[] parts = link.split("#", 2);
      Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
      if (!Files.exists(target) || (parts.length == 2 && !anchors(target).contains(parts[1]))) {
        broken.add(link);
      }
    }
    assertThat(broken).as("broken links in %s", page).isEmpty();
  }

  @Test
  void readmeLinksToEveryPage() throws IOException {
    assertThat(find(RELATIVE_LINK, README))
        .containsAll(manual().stream().map(page -> "docs/" + page.getFileName()).toList());
  }

  /** Returns the anchors that GitHub generates for the headings of a page. */
  private static List<String> anchors(Path page) throws IOException {
    return find(HEADING, page).stream()
        .map(heading -> heading.toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
        .toList();
  }

  /** Returns the first group of each match outside fenced code blocks. */
  private static List<String> find(Pattern pattern, Path page) throws IOException {
    String text = CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}

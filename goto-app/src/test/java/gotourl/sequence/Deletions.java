package gotourl.sequence;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The imported links and aliases that users have deleted, and that an update therefore skips. */
final class Deletions {
  private record Deletion(Url url, boolean isLink, @Nullable String createdAt) {}

  private final Set<Deletion> all = new HashSet<>();

  void restore(Deletions snapshot) {
    all.clear();
    all.addAll(snapshot.all);
  }

  boolean hasLink(Url url) {
    return all.stream().anyMatch(each -> each.isLink && each.url.equals(url));
  }

  boolean hasCode(Url url) {
    return all.stream().anyMatch(each -> each.url.equals(url));
  }

  /** Records that a user deletes a link, or only one of its other codes. */
  void remember(ModelLink link, Url code) {
    Baseline baseline = link.baseline;
    if (baseline == null || link.isUndone(code)) {
      return;
    }
    List<Url> rows = urlsOf(link).filter(url -> url.code().equals(baseline.code())).toList();
    String createdAt = rows.isEmpty() ? null : baseline.createdAt();
    for (Url url : code.equals(link.url) ? rows : List.of(code)) {
      all.add(new Deletion(url, url.code().equals(baseline.code()), createdAt));
    }
  }

  private static Stream<Url> urlsOf(ModelLink link) {
    return link.urls()
        .flatMap(url -> Stream.of(url, url.withCode(url.code().replaceFirst("-[1-9]\\d?$", ""))));
  }
}

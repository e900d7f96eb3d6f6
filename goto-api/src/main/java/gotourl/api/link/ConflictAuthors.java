package gotourl.api.link;

import static gotourl.concurrent.Blocking.await;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.link.ApplyResult.Change;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkWithCodes;
import gotourl.link.field.LinkField;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds who has given links their conflicting values, for one request. Thread-safe. */
final class ConflictAuthors {

  /** Each search reads a link's history. {@code goto apply} lists no more errors than this. */
  private static final int MAX_SEARCHES = 100;

  private final CallerAccess access;
  private final AtomicInteger searches = new AtomicInteger();

  ConflictAuthors(CallerAccess access) {
    this.access = access;
  }

  /** Returns the last change of a field, unless the history cannot tell. Blocks. */
  Optional<Change> of(LinkWithCodes whole, LinkField field) {
    if (searches.incrementAndGet() > MAX_SEARCHES
        || !(await(access.links().history(whole.link())) instanceof Page history)) {
      return Optional.empty();
    }
    // Disabling an alias or previous code changes only its own record.
    Stream<Link> disabled =
        whole.otherCodes().stream()
            .filter(code ->
                (field == LinkField.ALIASES || field == LinkField.SHORT_CODE)
                    && !code.isActiveAlias());
    return Stream.concat(firstWithValue(history.links(), field).stream(), disabled)
        .max(Comparator.comparing(Link::changed))
        .map(version -> new Change(name(version.author()), version.changed()));
  }

  private static Optional<Link> firstWithValue(List<Link> newestFirst, LinkField field) {
    for (int i = 0; i + 1 < newestFirst.size(); i++) {
      if (!Objects.equals(value(newestFirst.get(i), field), value(newestFirst.get(i + 1), field))) {
        return Optional.of(newestFirst.get(i));
      }
    }
    return newestFirst.stream().filter(version -> version.version() == 1).findFirst();
  }

  private static @Nullable Object value(Link version, LinkField field) {
    return field == LinkField.SHORT_CODE ? version.key() : field.get(version.content());
  }

  private String name(int author) {
    return author == LinkContent.NO_AUTHOR
        ? "the server"
        : access.directory().authorName(author).orElse("API key " + author);
  }
}

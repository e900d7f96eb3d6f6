package gotourl.link;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The tags of a link. Two instances are equal if their names are equal. Storage engines have
 * subclasses that look up the names lazily, because redirects never need them.
 */
public abstract class Tags {

  public static final int MAX_COUNT = 50;

  public static final Tags NONE = new Named(List.of());

  /** Returns tags with these names, without duplicates. */
  public static Tags of(Collection<TagName> names) {
    TreeSet<TagName> sorted = new TreeSet<>(TagName.ORDER);
    sorted.addAll(names);
    if (sorted.size() > MAX_COUNT) {
      throw new IllegalArgumentException(
          "a link may have at most " + MAX_COUNT + " tags, not " + sorted.size());
    }
    return sorted.isEmpty() ? NONE : new Named(List.copyOf(sorted));
  }

  /** Returns the distinct names, sorted by {@link TagName#ORDER}. */
  public abstract List<TagName> names();

  /**
   * Returns the numbers under which a cluster stores these tags, separated by spaces, or {@code
   * null} if they are not known. Redirects call this method, so it must not allocate.
   */
  @SuppressWarnings("ReferenceEquality") // Comparing the names would allocate.
  public @Nullable String ids() {
    return this == NONE ? "" : null;
  }

  public final boolean isEmpty() {
    return names().isEmpty();
  }

  public final boolean hasAnyOf(Collection<TagName> some) {
    return names().stream().anyMatch(some::contains);
  }

  public final boolean hasAllOf(Collection<TagName> some) {
    return names().containsAll(some);
  }

  @Override
  public final boolean equals(Object other) {
    return other instanceof Tags tags && (tags == this || tags.names().equals(names()));
  }

  @Override
  public final int hashCode() {
    return names().hashCode();
  }

  @Override
  public final String toString() {
    return names().toString();
  }

  private static final class Named extends Tags {

    private final List<TagName> names;

    Named(List<TagName> names) {
      this.names = names;
    }

    @Override
    public List<TagName> names() {
      return names;
    }
  }
}

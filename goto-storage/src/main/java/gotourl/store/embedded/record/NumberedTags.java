package gotourl.store.embedded.record;

import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.TagName;
import gotourl.link.Tags;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The tags of a link by number, as stored in its frame. Names are resolved on first use. */
public final class NumberedTags extends Tags {

  public static final int[] NO_NUMBERS = {};

  private final int[] numbers;
  private final TagTable table;

  /** The cached names. Threads may race to resolve them, and any result is valid. */
  private @Nullable List<TagName> names;

  private NumberedTags(int[] numbers, TagTable table) {
    this.numbers = numbers;
    this.table = table;
  }

  /** Wraps an array of tag numbers, which the caller must not modify afterwards. */
  public static Tags of(int[] numbers, TagTable table) {
    return numbers.length == 0 ? NONE : new NumberedTags(numbers, table);
  }

  /** Returns the numbers of tags that came from this store. The array must not be modified. */
  static int[] numbersOf(Tags tags) {
    if (tags instanceof NumberedTags numbered) {
      return numbered.numbers;
    }
    if (tags.isEmpty()) {
      return NO_NUMBERS;
    }
    throw new IllegalArgumentException("these tags have no numbers yet: " + tags);
  }

  /** Returns the tags whose link counts include this link. A trashed link is not counted. */
  public static int[] counted(LinkSettings settings, LinkMetadata metadata) {
    return settings.trashed() ? NO_NUMBERS : numbersOf(metadata.tags());
  }

  /** Returns whether {@code tags} is the shared empty instance, which nearly all links use. */
  @SuppressWarnings("ReferenceEquality")
  public static boolean isNone(Tags tags) {
    return tags == NONE;
  }

  @Override
  public List<TagName> names() {
    List<TagName> known = names;
    if (known == null) {
      known = resolveNames();
      names = known;
    }
    return known;
  }

  private List<TagName> resolveNames() {
    List<TagName> found = new ArrayList<>(numbers.length);
    for (int number : numbers) {
      TagName name = table.name(number);
      if (name != null) {
        found.add(name);
      }
    }
    found.sort(TagName.ORDER);
    return List.copyOf(found);
  }
}

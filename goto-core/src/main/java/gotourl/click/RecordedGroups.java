package gotourl.click;

import java.util.List;
import java.util.stream.Stream;

/** What decides the {@linkplain LinkGroup groups} of a click: its link's state at that time. */
public record RecordedGroups(int domain, List<Integer> tags, boolean isMarkedPrivate) {

  /** Stands among the tags of a private link. Earlier versions skip it as a deleted tag. */
  private static final int PRIVATE = -1;

  /** Adds the mark of a private link to the argument of {@link ClickRing#groups}. */
  public static String markPrivate(String tags) {
    return (tags + " " + PRIVATE).strip();
  }

  /** Parses the result of {@link RecordedClick#groups}, which must not be empty. */
  public static RecordedGroups parse(String text) {
    List<Integer> numbers = Stream.of(text.split(" ", -1)).map(Integer::valueOf).toList();
    return new RecordedGroups(
        numbers.getFirst(),
        numbers.stream().skip(1).filter(tag -> tag != PRIVATE).toList(),
        numbers.contains(PRIVATE));
  }
}

package gotourl.store.embedded.record;

import gotourl.link.LinkFilter;
import gotourl.link.SearchTerm;
import gotourl.link.TextFilter;
import gotourl.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;

/** A condition on a link's texts, which the index lacks. It is tested without decoding the link. */
public interface FrameCondition {
  Match test(LinkFrame frame);

  /**
   * Returns the shortcut for a condition, which agrees with it wherever it is not {@link
   * Match#MAYBE}. A condition without a shortcut is tested on the decoded link.
   */
  static FrameCondition of(LinkFilter.Condition condition, TagTable tags) {
    return switch (condition) {
      case LinkFilter.OnKey onKey -> frame -> Match.of(onKey.canBeMetBy(frame.key()));
      case TextFilter text -> hasWords(text.alternatives().getFirst(), tags);
      default -> _ -> Match.MAYBE;
    };
  }

  /**
   * Confirms the usual matches, in which each word is plain ASCII, or part of a tag, the title or
   * the target. It never rejects a link, because the byte search has already excluded nearly all
   * that do not match.
   */
  private static FrameCondition hasWords(List<SearchTerm> words, TagTable tags) {
    FrameFields fields = new FrameFields();
    Predicate<FrameFields> hasAll =
        words.stream().map(word -> hasWord(word, tags)).reduce(Predicate::and).orElseThrow();
    return frame -> fields.read(frame) && hasAll.test(fields) ? Match.YES : Match.MAYBE;
  }

  private static Predicate<FrameFields> hasWord(SearchTerm word, TagTable tags) {
    int[] tagged = tags.numbers(word::isIn).stream().mapToInt(Integer::intValue).sorted().toArray();
    boolean isAscii = Ascii.isAscii(word.text());
    byte[] text = word.text().getBytes(StandardCharsets.UTF_8);
    return fields ->
        fields.countTags(tagged) > 0
            || (isAscii && fields.contains(text))
            || word.isInText(fields.title())
            || word.isInTarget(fields.target());
  }

  /** Tests whether all conditions hold. */
  static Match all(List<FrameCondition> conditions, LinkFrame frame) {
    Match result = Match.YES;
    for (int i = 0; i < conditions.size() && result != Match.NO; i++) {
      Match match = conditions.get(i).test(frame);
      result = match == Match.YES ? result : match;
    }
    return result;
  }
}

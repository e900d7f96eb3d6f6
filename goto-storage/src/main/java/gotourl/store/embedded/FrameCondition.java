package gotourl.store.embedded;

import gotourl.link.LinkFilter;
import gotourl.link.SearchTerm;
import gotourl.link.TextFilter;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A condition on a link's texts, which the index lacks. It is tested without decoding the link. */
interface FrameCondition {
  Match test(LinkFrame frame, FrameFields fields);

  /**
   * Returns the shortcut for a condition, which agrees with it wherever it is not {@link
   * Match#MAYBE}. A condition without a shortcut is tested on the decoded link.
   */
  static FrameCondition of(LinkFilter.Condition condition, TagTable tags) {
    return switch (condition) {
      case LinkFilter.OnKey onKey -> (frame, _) -> Match.of(onKey.canBeMetBy(frame.key()));
      case TextFilter text -> hasWords(text.alternatives().getFirst(), tags);
      default -> (_, _) -> Match.MAYBE;
    };
  }

  /**
   * Confirms the usual matches, in which each word is plain ASCII or part of a tag. It never
   * rejects a link, because the byte search has already excluded nearly all that do not match.
   */
  private static FrameCondition hasWords(List<SearchTerm> words, TagTable tags) {
    List<FrameCondition> each = words.stream().map(word -> hasWord(word, tags)).toList();
    return (frame, fields) -> all(each, frame, fields);
  }

  private static FrameCondition hasWord(SearchTerm word, TagTable tags) {
    int[] tagged = tags.numbers(word::isIn).stream().mapToInt(Integer::intValue).sorted().toArray();
    boolean isLiteral = word.urlForms().contains(word.text()); // URL forms are ASCII.
    byte[] text = word.text().getBytes(StandardCharsets.UTF_8);
    return (_, fields) ->
        fields.countTags(tagged) > 0 || (isLiteral && fields.contains(text))
            ? Match.YES
            : Match.MAYBE;
  }

  /** Tests whether all conditions hold. */
  static Match all(List<FrameCondition> conditions, LinkFrame frame, FrameFields fields) {
    Match result = Match.YES;
    for (int i = 0; i < conditions.size() && result != Match.NO; i++) {
      Match match = conditions.get(i).test(frame, fields);
      result = match == Match.YES ? result : match;
    }
    return result;
  }
}

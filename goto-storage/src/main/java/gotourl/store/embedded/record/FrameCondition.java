package gotourl.store.embedded.record;

import gotourl.link.LinkFilter;
import java.util.List;

/** A condition that the index cannot decide. It is tested without decoding the link. */
public interface FrameCondition {
  Match test(LinkFrame frame);

  /**
   * Returns the shortcut for a condition, which agrees with it wherever it is not {@link
   * Match#MAYBE}. A condition without a shortcut is tested on the decoded link.
   */
  static FrameCondition of(LinkFilter.Condition condition) {
    return condition instanceof LinkFilter.OnKey onKey
        ? frame -> Match.of(onKey.canBeMetBy(frame.key()))
        : _ -> Match.MAYBE;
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

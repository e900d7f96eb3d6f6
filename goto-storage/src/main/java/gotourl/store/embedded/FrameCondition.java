package gotourl.store.embedded;

import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.SearchTerm;
import gotourl.link.TextFilter;
import gotourl.owner.Owner;
import gotourl.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** A condition of a {@link LinkFilter}, tested on a frame without decoding or allocating. */
interface FrameCondition {

  Match test(LinkFrame frame, FrameFields fields);

  /**
   * Returns the shortcut for a condition, which agrees with it wherever it is not {@link
   * Match#MAYBE}. A condition without a shortcut is tested on the decoded link.
   */
  static FrameCondition of(LinkFilter.Condition condition, TagTable tags) {
    return switch (condition) {
      case LinkFilter.NotInTrash _ -> (_, fields) -> Match.of(!fields.isTrashed());
      case LinkFilter.Archived(boolean value) ->
          (_, fields) -> Match.of(fields.isArchived() == value);
      case LinkFilter.PrimaryCode _ -> (_, fields) -> Match.of(!fields.isOtherCode());
      case LinkFilter.OtherCode _ -> (_, fields) -> Match.of(fields.isOtherCode());
      case LinkFilter.WithSeveralCodes _ ->
          (frame, _) -> frame.hasSeveralCodes() ? Match.MAYBE : Match.NO;
      case LinkFilter.CreatedBetween _ -> (_, _) -> Match.YES; // FrameFilter tests the time.
      case LinkFilter.OfDomain(Set<Integer> domains) -> {
        int[] numbers = sorted(domains);
        yield (frame, _) -> Match.of(Arrays.binarySearch(numbers, frame.domain()) >= 0);
      }
      case LinkFilter.SavedBy(Set<Integer> authors) -> {
        int[] numbers = sorted(authors);
        yield (_, fields) -> Match.of(Arrays.binarySearch(numbers, fields.author()) >= 0);
      }
      case LinkFilter.Anonymous(boolean value) ->
          (_, fields) -> fields.author() == LinkContent.NO_AUTHOR ? Match.MAYBE : Match.of(!value);
      case LinkFilter.OwnedBy(Set<Owner> owners) -> {
        byte[][] texts =
            owners.stream()
                .map(owner -> bytes(owner.text()))
                .sorted(Arrays::compare)
                .toArray(byte[][]::new);
        yield (_, fields) -> Match.of(fields.hasOwner(texts));
      }
      case LinkFilter.Tagged tagged ->
          hasTags(
              FrameFilter.numbers(tagged.names(), tags), tagged.all() ? tagged.names().size() : 1);
      case LinkFilter.WithNumber _ -> (_, _) -> Match.YES; // Scans test it before reading a frame.
      case LinkFilter.WithEarlierVisits _ ->
          (frame, _) -> frame.hasEarlierVisits() ? Match.MAYBE : Match.NO;
      case LinkFilter.InState inState -> hasState(inState.states());
      case LinkFilter.WithPrefix(String prefix) -> hasPrefix(prefix);
      case TextFilter text -> hasWords(text.alternatives().getFirst(), tags);
      default -> (_, _) -> Match.MAYBE;
    };
  }

  /** Matches links that have at least {@code count} of these tags. */
  static FrameCondition hasTags(Set<Integer> tags, int count) {
    int[] numbers = sorted(tags);
    return (_, fields) -> Match.of(fields.countTags(numbers) >= count);
  }

  private static FrameCondition hasState(Set<LinkState> states) {
    Match trashed = Match.of(states.contains(LinkState.BINNED));
    Match withoutSettings = Match.of(states.contains(LinkState.ACTIVE));
    return (frame, fields) -> {
      if (fields.isTrashed()) {
        return trashed;
      }
      return frame.hasOnlyMetadata() ? withoutSettings : Match.MAYBE;
    };
  }

  private static FrameCondition hasPrefix(String prefix) {
    if (!Ascii.isAscii(prefix)) {
      return (_, _) -> Match.MAYBE;
    }
    byte[] lower = bytes(prefix.toLowerCase(Locale.ROOT));
    return (_, fields) ->
        fields.hasAsciiCode() ? Match.of(fields.codeStartsWith(lower)) : Match.MAYBE;
  }

  /**
   * Confirms the usual matches, in which each word is plain ASCII or part of a tag. It never
   * rejects a link, because the byte search has already excluded nearly all that do not match.
   */
  private static FrameCondition hasWords(List<SearchTerm> words, TagTable tags) {
    FrameCondition[] each =
        words.stream().map(word -> hasWord(word, tags)).toArray(FrameCondition[]::new);
    return (frame, fields) -> all(each, frame, fields);
  }

  private static FrameCondition hasWord(SearchTerm word, TagTable tags) {
    int[] tagged = sorted(tags.numbers(word::isIn));
    boolean isLiteral = word.urlForms().contains(word.text()); // URL forms are ASCII.
    byte[] text = bytes(word.text());
    return (_, fields) ->
        fields.countTags(tagged) > 0 || (isLiteral && fields.contains(text))
            ? Match.YES
            : Match.MAYBE;
  }

  /** Tests whether all conditions hold. It takes an array, which needs no iterator. */
  static Match all(FrameCondition[] conditions, LinkFrame frame, FrameFields fields) {
    Match result = Match.YES;
    for (FrameCondition condition : conditions) {
      Match match = condition.test(frame, fields);
      if (match == Match.NO) {
        return match;
      }
      if (match == Match.MAYBE) {
        result = match;
      }
    }
    return result;
  }

  private static int[] sorted(Collection<Integer> numbers) {
    return numbers.stream().mapToInt(Integer::intValue).sorted().toArray();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}

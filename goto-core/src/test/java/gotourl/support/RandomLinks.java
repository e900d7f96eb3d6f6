package gotourl.support;

import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Condition;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.TextFilter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;

/** Generates random link contents, and random filters that select some of them. */
public record RandomLinks(Random random) {

  /** Words in different letter cases and Unicode forms. Some also appear in tag names or URLs. */
  private static final List<String> WORDS =
      List.of(
          "black",
          "Friday",
          "cafe",
          "cafe\u0301",
          "CAF\u00c9",
          "\u0130zmir",
          "izmir",
          "t1",
          "k1",
          "example",
          "2026");

  public LinkContent content() {
    LinkSettings settings =
        switch (random.nextInt(10)) {
          case 0 -> LinkSettings.NONE.withTrashed(true);
          case 1 -> LinkSettings.NONE.withEnabled(false);
          case 2 -> LinkSettings.NONE.withValidUntil(Optional.of(Instant.ofEpochSecond(1)));
          case 3 -> LinkSettings.NONE.withForwardsQuery(true);
          default -> LinkSettings.NONE;
        };
    LinkMetadata metadata =
        random.nextInt(3) == 0
            ? LinkMetadata.EMPTY
            : new LinkMetadata(
                words(), random.nextBoolean() ? "" : words(), TagCounts.random(random));
    String path = pick(List.of("", "black", "FRIDAY", "caf%C3%A9", "%C4%B0zmir%20black"));
    return new LinkContent(
        "https://example.org/" + path,
        settings,
        metadata.withOwner(RandomLinkContent.owner(random)),
        random.nextInt(3));
  }

  /**
   * Returns a random filter like those that the API builds, but without search text. If the filter
   * has a range of creation times, that range starts before {@code maxMillis}.
   */
  public LinkFilter filter(long maxMillis) {
    List<Condition> conditions = new ArrayList<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      conditions.add(condition(maxMillis));
    }
    conditions.add(
        random.nextInt(4) > 0
            ? new LinkFilter.NotInTrash()
            : new LinkFilter.InState(
                Set.of(pick(List.of(LinkState.values()))), new LinkStates(Instant.MAX, _ -> 0)));
    return new LinkFilter(conditions);
  }

  private Condition condition(long maxMillis) {
    long from = random.nextLong(maxMillis);
    return switch (random.nextInt(10)) {
      case 9 -> new LinkFilter.Anonymous(random.nextBoolean());
      case 0 -> new LinkFilter.WithPrefix("K" + random.nextInt(10));
      case 1 -> new LinkFilter.SavedBy(Set.of(random.nextInt(3)));
      case 2 -> new LinkFilter.OfDomain(random.nextInt(8) / 7);
      case 3 -> new LinkFilter.WithNumber(number -> number % 3 == 0);
      case 4 -> new LinkFilter.Tagged(Set.of(TagCounts.name("t" + random.nextInt(6))), false);
      case 5 ->
          new LinkFilter.Tagged(
              Set.of(TagCounts.name("t1"), TagCounts.name("t2")), random.nextBoolean());
      case 6, 7 ->
          new LinkFilter.OwnedBy(
              new HashSet<>(
                  List.of(RandomLinkContent.owner(random), RandomLinkContent.owner(random))));
      default ->
          new LinkFilter.CreatedBetween(
              Instant.ofEpochMilli(from), Instant.ofEpochMilli(from + random.nextLong(maxMillis)));
    };
  }

  /** Returns a search for one to three words. */
  public LinkFilter search() {
    return LinkFilter.of(((TextFilter.Valid) TextFilter.parse(words())).text());
  }

  private String words() {
    StringJoiner words = new StringJoiner(" ");
    for (int i = random.nextInt(3); i >= 0; i--) {
      words.add(pick(WORDS));
    }
    return words.toString();
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}

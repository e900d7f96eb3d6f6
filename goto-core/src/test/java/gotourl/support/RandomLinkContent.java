package gotourl.support;

import gotourl.link.ApplyBase;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.PasswordHash;
import gotourl.link.SocialPreview;
import gotourl.link.TagName;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.url.UrlTemplate;
import gotourl.owner.Owner;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Generates link contents with random settings and metadata. */
public final class RandomLinkContent {

  private static final int[] STATUSES = {LinkSettings.DEFAULT_STATUS, 301, 302, 303, 307, 308};

  private static final List<ConditionText> CONDITIONS =
      List.of(
          new ConditionText("device", null, "android,ios"),
          new ConditionText("device", null, "desktop"),
          new ConditionText("browser", null, "firefox"),
          new ConditionText("language", null, "de-CH,fr"),
          new ConditionText("language", null, "en"),
          new ConditionText("preferredLanguage", null, "de,en-GB"),
          new ConditionText("mainLanguage", null, "en"),
          new ConditionText("firstLanguage", null, "es,ca"),
          new ConditionText("city", null, "Washington, D.C."),
          new ConditionText("region", null, "Île-de-France"),
          new ConditionText("time", "Europe/Berlin", "mon-fri 22:00-24:00,00:00-22:00,sat-sun"),
          new ConditionText("country", null, "DE,AT"),
          new ConditionText("address", null, "10.0.0.0/8,2001:db8::/32"),
          new ConditionText("query", "a", "é"),
          new ConditionText("query", "b", null),
          new ConditionText("query", "b", ""),
          new ConditionText("date", null, "../2030-01-01T00:00:00Z"),
          new ConditionText("date", null, "2030-01-01T00:00:00Z/.."),
          new ConditionText("share", null, "33.25"));

  /**
   * The owners that random links can have. One group name starts with the other, to catch code that
   * compares only a prefix of the name.
   */
  public static final List<Owner> OWNERS =
      List.of(
          Owner.NONE,
          new Owner("user:0123456789ab"),
          Owner.ofGroup("Sales"),
          Owner.ofGroup("Sales, \"Süd\" 😀"));

  private RandomLinkContent() {}

  public static Owner owner(Random random) {
    return OWNERS.get(random.nextInt(OWNERS.size()));
  }

  /** Returns random content for this target. The same seed gives the same content. */
  public static LinkContent of(Random random, String target) {
    return new LinkContent(
        target,
        settings(random),
        new LinkMetadata(text(random, 40), text(random, 200)).withOwner(owner(random)),
        random.nextInt(3));
  }

  /**
   * Works like {@link #of}, but may add an {@link ApplyBase}, which only a store keeps as it is.
   */
  public static LinkContent stored(Random random, String target) {
    LinkContent content = of(random, target);
    if (random.nextBoolean()) {
      return content;
    }
    byte[] values = new byte[random.nextInt(300)];
    random.nextBytes(values);
    return content.withApplyBase(
        ApplyBase.of(TagName.ofStored("git"), random.nextBoolean(), ByteBuffer.wrap(values)));
  }

  private static LinkSettings settings(Random random) {
    return LinkSettings.NONE
        .withEnabled(random.nextBoolean())
        .withTrashed(random.nextInt(4) == 0)
        .withValidSince(time(random))
        .withValidUntil(time(random))
        .withForwardsQuery(random.nextBoolean())
        .withRedirectStatus(STATUSES[random.nextInt(STATUSES.length)])
        .withCacheSeconds(
            random.nextBoolean() ? 0 : random.nextInt(LinkSettings.MAX_CACHE_SECONDS + 1))
        .withCrawlable(random.nextBoolean())
        .withPrivate(random.nextInt(4) == 0)
        .withMaxVisits(random.nextBoolean() ? LinkSettings.NO_VISIT_LIMIT : random.nextInt(1 << 30))
        .withPassword(random.nextInt(4) == 0 ? Optional.of(password(random)) : Optional.empty())
        .withRules(rules(random))
        .withExtraPath(List.of(ExtraPath.values()).get(random.nextInt(ExtraPath.values().length)))
        .withTemplate(
            random.nextBoolean()
                ? Optional.empty()
                : Optional.of(
                    UrlTemplate.of("https://example.org/{1}?q={path}#" + random.nextInt(100))))
        .withPreview(random.nextBoolean() ? SocialPreview.NONE : preview(random))
        .withConfirmsVisit(random.nextBoolean())
        .withExpiredUrl(
            random.nextBoolean() ? Optional.empty() : Optional.of("https://example.org/over"));
  }

  private static SocialPreview preview(Random random) {
    return new SocialPreview(
        text(random, 40).replace('\n', ' '),
        text(random, 200),
        random.nextBoolean() ? "" : "https://example.org/" + random.nextInt(100) + ".png");
  }

  /** Returns a well-formed hash that matches no known password. */
  private static PasswordHash password(Random random) {
    return new PasswordHash(
        "pbkdf2-sha256$1$" + "a".repeat(22) + '$' + "b".repeat(42) + random.nextInt(10));
  }

  /** Returns up to three redirect rules with random conditions. */
  public static Rules rules(Random random) {
    List<RuleText> texts = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      List<ConditionText> conditions = new ArrayList<>();
      for (int j = 1 + random.nextInt(3); j > 0; j--) {
        conditions.add(CONDITIONS.get(random.nextInt(CONDITIONS.size())));
      }
      texts.add(new RuleText("https://example.org/" + random.nextInt(100), conditions));
    }
    return switch (RulesReader.read(texts)) {
      case Rules.Valid(Rules rules) -> rules;
      case Rules.Invalid invalid -> throw new AssertionError(invalid.faults());
    };
  }

  private static Optional<Instant> time(Random random) {
    return random.nextBoolean()
        ? Optional.empty()
        : Optional.of(
            Instant.ofEpochMilli(random.nextLong(LinkSettings.MAX_TIME.toEpochMilli() + 1)));
  }

  private static String text(Random random, int maxLength) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(maxLength); i > 0; i--) {
      text.appendCodePoint("aZ 0\n\"é€\ud83d\ude00".codePointAt(random.nextInt(9)));
    }
    return text.toString();
  }
}

package gotourl.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickBuilder;
import gotourl.click.ExpiredVisits;
import gotourl.click.FirstClick;
import gotourl.click.Orphan;
import gotourl.support.MemoryClicks;
import gotourl.support.Seed;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClickMatcherTest {

  private static final Instant QUARTER = Instant.parse("2026-01-01T10:00:00Z");

  private static ClickBuilder click(int second, String country) {
    return Click.at(1, QUARTER.plusSeconds(second))
        .country(country)
        .browser("chrome")
        .referrer("news.example")
        .referrerPage("news.example/a")
        .visitor(7)
        .storedRule(Click.OWN_TARGET);
  }

  private static Click expired(Click click) {
    return click.toBuilder()
        .time(Instant.ofEpochSecond(click.quarterHour() * Click.QUARTER_HOUR))
        .visitor(0)
        .referrerPage("")
        .build();
  }

  private static Click version0(Click click) {
    return click.toBuilder().storedRule("").campaign(Campaign.NONE).isQr(false).build();
  }

  private static List<Click> missing(List<Click> stored, Click... imported) throws IOException {
    return missing(stored, List.of(imported), false);
  }

  private static List<Click> missing(
      List<Click> stored, List<Click> imported, boolean arePastVisits) throws IOException {
    MemoryClicks store = new MemoryClicks();
    stored.forEach(store::add);
    List<Click> missing = new ArrayList<>();
    int[] matched = {0};
    try (ClickMatcher matcher = new ClickMatcher(store, missing::add, () -> matched[0]++)) {
      for (Click click : imported) {
        matcher.add(click, arePastVisits);
      }
      matcher.finishBatch();
    }
    assertThat(matched[0] + missing.size()).isEqualTo(imported.size());
    return missing;
  }

  @Test
  void theLinkNumberOfAnExpiredVisitIsNeitherComparedNorImported() throws IOException {
    Click plain = click(1, "DE").link(Orphan.INACTIVE.number(0)).isQr(true).storedRule("").build();
    Click numbered = plain.toBuilder().storedRule(ExpiredVisits.reference(5)).build();

    assertThat(missing(List.of(numbered), plain)).isEmpty();
    assertThat(missing(List.of(), numbered)).containsExactly(plain);
  }

  @Test
  void aClickThatDiffersInAnyWayIsMissing() throws IOException {
    Click[] others = {
      click(541, "DE").build(),
      click(540, "US").build(),
      click(540, "DE").isBot(true).build(),
      click(540, "DE").visitor(8).build(),
      click(540, "DE").referrerPage("news.example/b").build(),
      click(540, "DE").isQr(true).build(),
      click(540, "DE").link(2).build()
    };

    assertThat(missing(List.of(click(540, "DE").build()), others))
        .containsExactlyInAnyOrder(others);
  }

  @Test
  void eachStoredClickMatchesOnlyOnce() throws IOException {
    Click click = click(5, "DE").build();

    assertThat(missing(List.of(click, click), click, click, click)).containsExactly(click);
  }

  @Test
  void equalClicksMatchBeforeExpiredOnes() throws IOException {
    Click full = click(5, "DE").build();
    Click first = expired(full).toBuilder().first(FirstClick.TODAY).build();

    assertThat(missing(List.of(full), first, full)).containsExactly(first);
    assertThat(missing(List.of(expired(full)), first, expired(full))).containsExactly(first);
  }

  @Test
  void expiredClicksOnEitherSideMatchByTheirRemainingProperties() throws IOException {
    Click bot = click(60, "US").isBot(true).build();
    Click person = click(540, "DE").build();
    Click later = click(900, "DE").build();

    assertThat(missing(List.of(expired(person)), bot, person, later)).containsExactly(bot, later);
    assertThat(missing(List.of(person), expired(bot), expired(person)))
        .containsExactly(expired(bot));
  }

  @Test
  void aClickWithoutTheNewerColumnsMatchesOneThatHasThem() throws IOException {
    Click click = click(5, "DE").campaign(new Campaign("news", "", "")).isQr(true).build();

    assertThat(missing(List.of(click), version0(click))).isEmpty();
    assertThat(missing(List.of(version0(click)), click)).isEmpty();
    assertThat(missing(List.of(expired(click)), version0(click))).isEmpty();
  }

  @Test
  void matchesClicksThatAnEarlierVersionStoredWithoutNormalizing() throws IOException {
    Click click = click(5, "DE").build();

    assertThat(missing(List.of(click(5, "DE").browser("Chrome").build()), click)).isEmpty();
    assertThat(
            missing(
                List.of(click(5, "DE").referrerPage("news.example/a;jsessionid=1").build()), click))
        .isEmpty();
    assertThat(
            missing(List.of(click(5, "DE").referrerPage("news.example/(S(abc))/a").build()), click))
        .isEmpty();
    assertThat(missing(List.of(click(5, "DE").storedRule(Click.DROPPED_TEXT).build()), click))
        .isEmpty();
  }

  @Test
  void pastVisitsMatchDespiteNewVisitorIdsAndAChangedClassifier() throws IOException {
    Click stored = version0(click(5, "").build());
    Click again = version0(click(5, "DE").visitor(8).isBot(true).browser("instagram").build());
    Click sameSecond = version0(click(5, "AT").visitor(9).build());
    Click later = version0(click(6, "").build());

    for (Click kept : List.of(stored, expired(stored))) {
      assertThat(missing(List.of(kept), List.of(again, sameSecond, later), true))
          .containsExactly(sameSecond, later);
    }
  }

  /** The test uses so many clicks that sorting them needs temporary files. */
  @Test
  @Tag("slow")
  void findsExactlyTheMissingClicksInAnyOrder() throws IOException {
    Random random = new Random(Seed.next("ClickMatcherTest"));
    List<UnaryOperator<Click>> losses =
        List.of(
            click -> click,
            ClickMatcherTest::expired,
            ClickMatcherTest::version0,
            click -> expired(version0(click)));
    List<Click> stored = new ArrayList<>();
    List<Click> imported = new ArrayList<>();
    for (int i = 0; i < 20_000; i++) {
      boolean isStored = random.nextBoolean();
      Click click =
          click(random.nextInt(3_600), isStored ? "DE" : "US")
              .link(random.nextInt(3))
              .visitor(i + 1)
              .isQr(random.nextBoolean())
              .build();
      imported.add(click);
      if (isStored) {
        stored.add(losses.get(random.nextInt(losses.size())).apply(click));
      }
    }
    Collections.shuffle(imported, random);

    assertThat(missing(stored, imported, false))
        .isEqualTo(imported.stream().filter(click -> click.country().equals("US")).toList());
  }
}

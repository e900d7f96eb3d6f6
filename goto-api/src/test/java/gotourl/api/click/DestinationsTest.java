package gotourl.api.click;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.QueryBudget;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.rule.Condition;
import gotourl.link.rule.Rule;
import gotourl.link.rule.Rules;
import gotourl.support.Keys;
import gotourl.support.MemoryClicks;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a link that has one click every ten seconds, and an A/B test from 12:01:05 to 12:03:25. */
class DestinationsTest {

  private static final Instant NOON = Instant.parse("2026-06-10T12:00:00Z");
  private static final Rule VARIANT = new Rule("tel:2", List.of(new Condition.OfShare(5_000)));

  private final Link created = new Link(1, 1, Keys.key("docs"), "tel:1", NOON, NOON);
  private final Link tested =
      created.next(
          created.content().withSettings(LinkSettings.NONE.withRules(new Rules(List.of(VARIANT)))),
          NOON.plusSeconds(65));
  private final Link ended = tested.next(LinkContent.to("tel:2"), NOON.plusSeconds(205));

  /** Returns the response for the clicks from this minute until 12:05, without its quotes. */
  private static String json(int minute, Link... versions) {
    MemoryClicks clicks = new MemoryClicks();
    for (int second = 0; second < 300; second += 10) {
      clicks.add(Click.at(1, NOON.plusSeconds(second)).storedRule(Click.OWN_TARGET).build());
    }
    clicks.add(Click.at(1, NOON.plusSeconds(99)).target(1).storedRule(VARIANT.id()).build());
    var noon = NOON.atZone(ZoneOffset.UTC);
    Timespan time = new Timespan(noon.plusMinutes(minute), noon.plusMinutes(5));
    Destinations destinations =
        new Destinations(versions[0], versions[0].lineage().abTests(), List.of(versions))
            .count(clicks, ClickFilter.ALL, time, QueryBudget.DEFAULT);
    return new String(Destinations.JSON.toBytes(destinations), UTF_8).replace("\"", "");
  }

  @Test
  void clicksAreDividedAtTheSecondOfEachChange() {
    assertThat(json(0, ended, tested, created))
        .endsWith(
            "defaults:[{longUrl:tel:1,variant:false,current:false,clicks:7},"
                + "{longUrl:tel:1,variant:true,current:false,clicks:14},"
                + "{longUrl:tel:2,variant:false,current:true,clicks:9}]}");
    assertThat(json(2, ended, tested, created))
        .contains("defaults:[{longUrl:tel:1,variant:true,current:false,clicks:9},");
  }

  @Test
  void aTestStaysReadableAfterItsVersionsHaveExpired() {
    assertThat(json(0, ended))
        .isEqualTo(
            "{rules:[{id:%s,longUrl:tel:2,variant:true}],".formatted(VARIANT.id())
                + "defaults:[{longUrl:null,variant:false,current:false,clicks:7},"
                + "{longUrl:tel:1,variant:true,current:false,clicks:14},"
                + "{longUrl:tel:2,variant:false,current:true,clicks:9}]}");
  }

  @Test
  void clicksAreNotDividedUnlessTheTargetIsKnownToHaveChanged() {
    assertThat(json(4, ended, tested, created)).endsWith("defaults:[]}");
    assertThat(json(0, created.next(created.content(), NOON.plusSeconds(65))))
        .endsWith("defaults:[]}");
  }
}

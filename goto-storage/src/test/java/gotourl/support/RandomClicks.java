package gotourl.support;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import java.time.Instant;
import java.util.Random;

/** Clicks with random values in every property. */
public final class RandomClicks {

  private RandomClicks() {}

  /**
   * Returns a random click. The same visitor can have both bot clicks and human clicks on one day,
   * as happens in imported data.
   */
  public static Click of(Random random, long link, Instant time, int visitors) {
    int visitor = random.nextInt(visitors);
    int target = random.nextInt(3);
    if (visitor == 0) {
      return Click.at(link, time).target(target).isBot(random.nextInt(4) == 0).build();
    }
    return Click.at(link, time)
        .target(target)
        .storedRule(target == 0 ? Click.OWN_TARGET : "0000000" + target)
        .isBot(random.nextInt(4) == 0)
        .referrer(pick(random, "", "news.example", "t.co", "x.com", "googleadservices.com"))
        .referrerPage(pick(random, "", "", "news.example/a"))
        .country(pick(random, "DE", "FR", ""))
        .region(pick(random, "", "Bayern"))
        .city(pick(random, "", "München"))
        .language("de")
        .browser(visitor % 2 == 0 ? "chrome" : "firefox")
        .system("linux")
        .device("desktop")
        .campaign(
            new Campaign(
                pick(random, "", "", "", "x.com", "flyer"),
                pick(random, "", "", "", "email", "cpc"),
                pick(random, "", "spring, 2026")))
        .isQr(random.nextInt(8) == 0)
        .path(link < 0 ? pick(random, "admin", "mneu") : "")
        .visitor(visitor)
        .build();
  }

  private static String pick(Random random, String... values) {
    return values[random.nextInt(values.length)];
  }
}

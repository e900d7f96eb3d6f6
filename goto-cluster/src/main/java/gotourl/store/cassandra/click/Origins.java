package gotourl.store.cassandra.click;

import gotourl.click.Attribution;
import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import java.time.Instant;
import java.util.List;

/**
 * The combinations of click properties from which {@link Attribution} derives source and channel.
 * Aggregates count these instead of the results, so that a better derivation improves old days too.
 *
 * <pre>
 * origin   referrer | utm_source | utm_medium | "qr" or "" | browser
 * </pre>
 */
final class Origins {

  /** The number of strings in an origin. */
  static final int WIDTH = 5;

  private static final String QR = "qr";

  /** Stands for any browser in aggregates of version 0. */
  private static final String SOME_BROWSER = "other";

  private Origins() {}

  /** Returns a click's origin. The browser only matters if nothing else names a source. */
  static List<String> of(Click click) {
    Campaign campaign = click.campaign();
    boolean isKnown = !click.referrer().isEmpty() || !campaign.source().isEmpty() || click.isQr();
    return List.of(
        click.referrer(),
        campaign.source(),
        campaign.medium(),
        click.isQr() ? QR : "",
        isKnown ? "" : click.browser());
  }

  /** Returns a click that has the same source and channel as all clicks with this origin. */
  static Click example(List<String> origin) {
    return Click.at(0, Instant.EPOCH)
        .referrer(origin.get(0))
        .campaign(new Campaign(origin.get(1), origin.get(2), ""))
        .isQr(origin.get(3).equals(QR))
        .browser(origin.get(4))
        .build();
  }

  /**
   * Derives the origins of an aggregate of version 0 from its referrers.
   *
   * @param withoutDetails the clicks whose missing referrer does not mean that they were direct
   */
  static void derive(FrequentValues referrers, HourCounts withoutDetails, FrequentValues origins) {
    referrers.forEach((referrer, clicks) -> {
      if (referrer.getFirst().isEmpty()) {
        HourCounts direct = clicks.minus(withoutDetails);
        origins.add(of("", SOME_BROWSER), direct);
        origins.add(of("", ""), clicks.minus(direct));
      } else {
        origins.add(of(referrer.getFirst(), ""), clicks);
      }
    });
  }

  private static List<String> of(String referrer, String browser) {
    return of(Click.at(0, Instant.EPOCH).referrer(referrer).browser(browser).build());
  }
}

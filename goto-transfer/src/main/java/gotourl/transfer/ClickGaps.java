package gotourl.transfer;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickBuilder;
import gotourl.click.FirstClick;
import gotourl.visitor.Referrer;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The reasons why two copies of one click can differ, as a bit set. Each gap makes some properties
 * unfit for comparison. A higher bit stands for a looser comparison.
 *
 * <p>Without its details, a click is compared without its visitor, referring page, path and time
 * within the quarter hour. It counts as such if its time is on a quarter hour and it has none of
 * the three.
 */
final class ClickGaps {

  static final int NONE = 0;

  /** The click has only the properties that version 0 of the click formats has. */
  private static final int VERSION_0 = 1;

  /** The click's details have expired. */
  private static final int EXPIRED = 2;

  /**
   * The click is another product's visit. It gets a new visitor ID with each import, its user agent
   * may be classified differently by now, and the source may have found its country later.
   */
  static final int PAST_VISIT = 4;

  /** One of the strings that visitors can choose freely may differ from the original. */
  private static final int REPLACED_TEXT = 8;

  private ClickGaps() {}

  /** Returns the gaps that the values of a click reveal, which excludes {@link #PAST_VISIT}. */
  static int of(Click click) {
    return (isVersion0(click) ? VERSION_0 : NONE)
        | (isExpired(click) ? EXPIRED : NONE)
        | (hasReplacedText(click) ? REPLACED_TEXT : NONE);
  }

  private static boolean isVersion0(Click click) {
    return click.rule().isEmpty()
        && click.campaign().equals(Campaign.NONE)
        && !click.isQr()
        && click.region().isEmpty()
        && click.city().isEmpty()
        && click.path().isEmpty();
  }

  /** Ignores this server's retention period, because the click may have expired on another one. */
  private static boolean isExpired(Click click) {
    return click.time().getEpochSecond() % Click.QUARTER_HOUR == 0
        && click.visitor() == 0
        && click.referrerPage().isEmpty()
        && click.path().isEmpty();
  }

  /** An import also changes old referrers that would be normalized differently today. */
  private static boolean hasReplacedText(Click click) {
    Campaign campaign = click.campaign();
    return !Referrer.of("https://" + click.referrer()).host().equals(click.referrer())
        || !Referrer.of("https://" + click.referrerPage()).page().equals(click.referrerPage())
        || Stream.of(
                click.rule(),
                click.referrer(),
                click.referrerPage(),
                campaign.source(),
                campaign.medium(),
                campaign.name(),
                click.region(),
                click.city(),
                click.path())
            .anyMatch(Click.DROPPED_TEXT::equals);
  }

  /** Returns the part of a click that can be compared despite these gaps. */
  static Click comparable(Click click, int gaps) {
    // Earlier versions imported these names without changing their case.
    ClickBuilder rest =
        click.toBuilder()
            .language(click.language().toLowerCase(Locale.ROOT))
            .browser(click.browser().toLowerCase(Locale.ROOT))
            .system(click.system().toLowerCase(Locale.ROOT))
            .device(click.device().toLowerCase(Locale.ROOT));
    if ((gaps & PAST_VISIT) != 0) {
      rest =
          Click.at(click.link(), click.time())
              .referrer(click.referrer())
              .referrerPage(click.referrerPage());
    }
    if ((gaps & VERSION_0) != 0) {
      rest.storedRule("").campaign(Campaign.NONE).isQr(false).region("").city("").path("");
    }
    if ((gaps & EXPIRED) != 0) {
      rest.time(Instant.ofEpochSecond(click.quarterHour() * Click.QUARTER_HOUR));
      rest.visitor(0).first(FirstClick.NO).referrerPage("").path("");
    }
    if ((gaps & REPLACED_TEXT) != 0) {
      rest.referrer("").referrerPage("").campaign(Campaign.NONE).region("").city("").path("");
      rest.storedRule("");
    }
    return rest.build();
  }
}

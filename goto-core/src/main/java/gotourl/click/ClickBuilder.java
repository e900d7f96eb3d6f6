package gotourl.click;

import gotourl.click.Click.Campaign;
import java.time.Instant;

/** Builds a {@link Click}, which describes the properties. */
public final class ClickBuilder {

  private long link;
  private Instant time;
  private int target;
  private boolean isBot;
  private String referrer = "";
  private String referrerPage = "";
  private String country = "";
  private String language = "";
  private String browser = "";
  private String system = "";
  private String device = "";
  private int visitor;
  private String rule = "";
  private Campaign campaign = Campaign.NONE;
  private boolean isQr;
  private String region = "";
  private String city = "";
  private String path = "";
  private FirstClick first = FirstClick.NO;

  ClickBuilder(long link, Instant time) {
    this.link = link;
    this.time = time;
  }

  public ClickBuilder link(long value) {
    link = value;
    return this;
  }

  public ClickBuilder time(Instant value) {
    time = value;
    return this;
  }

  public ClickBuilder target(int value) {
    target = value;
    return this;
  }

  public ClickBuilder bot(boolean value) {
    isBot = value;
    return this;
  }

  public ClickBuilder referrer(String value) {
    referrer = value;
    return this;
  }

  public ClickBuilder referrerPage(String value) {
    referrerPage = value;
    return this;
  }

  public ClickBuilder country(String value) {
    country = value;
    return this;
  }

  public ClickBuilder language(String value) {
    language = value;
    return this;
  }

  public ClickBuilder browser(String value) {
    browser = value;
    return this;
  }

  public ClickBuilder system(String value) {
    system = value;
    return this;
  }

  public ClickBuilder device(String value) {
    device = value;
    return this;
  }

  public ClickBuilder visitor(int value) {
    visitor = value;
    return this;
  }

  public ClickBuilder rule(String value) {
    rule = value;
    return this;
  }

  public ClickBuilder campaign(Campaign value) {
    campaign = value;
    return this;
  }

  public ClickBuilder qr(boolean value) {
    isQr = value;
    return this;
  }

  public ClickBuilder region(String value) {
    region = value;
    return this;
  }

  public ClickBuilder city(String value) {
    city = value;
    return this;
  }

  public ClickBuilder path(String value) {
    path = value;
    return this;
  }

  public ClickBuilder first(FirstClick value) {
    first = value;
    return this;
  }

  public Click build() {
    return new Click(
        link,
        time,
        target,
        isBot,
        referrer,
        referrerPage,
        country,
        language,
        browser,
        system,
        device,
        visitor,
        rule,
        campaign,
        isQr,
        region,
        city,
        path,
        first);
  }
}

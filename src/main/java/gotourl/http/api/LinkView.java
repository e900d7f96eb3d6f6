package gotourl.http.api;

import gotourl.http.api.click.ClickDays;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.http.api.message.Schemas;
import gotourl.json.JsonTree;
import gotourl.json.Timestamp;
import gotourl.link.BrokenLinks;
import gotourl.link.Link;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.ShortUrls;
import gotourl.link.click.LinkClicks;
import gotourl.owner.OwnerDirectory;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/**
 * The data that a response shows for links in addition to their stored fields.
 *
 * @param clicks the click totals, by link number
 * @param daily the daily click counts by link number, if the client requested them
 */
record LinkView(
    ShortUrls urls,
    LinkStates states,
    BrokenLinks brokenLinks,
    OwnerDirectory owners,
    Map<Long, LinkClicks.Total> clicks,
    Map<Long, int[]> daily) {

  static final Spec BROKEN =
      new Spec(
          "broken",
          """
          {"type": "object", "readOnly": true, "required": ["since", "checkedAt", "reason", "status"], "description": "Present if the target has failed several checks in a row. The link still redirects.", "properties": {
            "since": {"type": "string", "format": "date-time", "description": "The time of the first failed check."},
            "checkedAt": {"type": "string", "format": "date-time", "description": "The time of the last check."},
            "reason": {"type": "string", "enum": %s},
            "status": {"type": ["integer", "null"], "format": "int32", "description": "The HTTP status, if that is the reason."}}}
          """
              .formatted(
                  Schemas.array(
                      Stream.of(BrokenLinks.Reason.values())
                          .map(BrokenLinks.Reason::label)
                          .toList())));

  static LinkView of(
      List<Link> shown,
      ShortUrls urls,
      LinkStates states,
      BrokenLinks brokenLinks,
      OwnerDirectory owners,
      LinkClicks clicks,
      Optional<ClickDays> days) {
    return new LinkView(
        urls,
        states,
        brokenLinks,
        owners,
        clicks.totals(shown),
        days.map(each -> daily(shown, clicks, each, states.at())).orElse(Map.of()));
  }

  private static Map<Long, int[]> daily(
      List<Link> shown, LinkClicks clicks, ClickDays days, Instant now) {
    LocalDate today = LocalDate.ofInstant(now, days.zone());
    int[][] counts = clicks.daily(shown, today, days.days(), days.zone());
    Map<Long, int[]> daily = new HashMap<>();
    for (int i = 0; i < counts.length; i++) {
      daily.put(shown.get(i).number(), counts[i]);
    }
    return daily;
  }

  void writeClicks(JsonGenerator out, Link link) {
    LinkClicks.Total total = Objects.requireNonNull(clicks.get(link.number()));
    out.writeStartObject();
    out.writeNumberProperty("total", total.count().total());
    out.writeNumberProperty("bots", total.count().bots());
    out.writeName("last");
    if (total.last().isPresent()) {
      out.writeString(Timestamp.of(total.last().get()));
    } else {
      out.writeNull();
    }
    int[] days = daily.get(link.number());
    if (days != null) {
      out.writeName("days");
      out.writeArray(days, 0, days.length);
    }
    out.writeEndObject();
  }

  /** Writes the member {@link #BROKEN} if the link is broken. */
  void writeBroken(JsonGenerator out, Link link) {
    brokenLinks
        .of(link)
        .ifPresent(broken -> {
          out.writeObjectPropertyStart(BROKEN.label());
          out.writeStringProperty("since", Timestamp.of(broken.since()));
          out.writeStringProperty("checkedAt", Timestamp.of(broken.checkedAt()));
          out.writeStringProperty("reason", broken.reason().label());
          JsonTree.write(out.writeName("status"), broken.status() == 0 ? null : broken.status());
          out.writeEndObject();
        });
  }
}

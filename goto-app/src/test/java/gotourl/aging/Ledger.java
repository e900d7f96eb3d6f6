package gotourl.aging;

import static gotourl.aging.Installation.BIN_DAYS;
import static gotourl.aging.Installation.EXPIRED_DAYS;
import static gotourl.aging.Installation.HISTORY_DAYS;
import static gotourl.aging.Installation.HISTORY_VERSIONS;

import gotourl.aging.Markers.Marker;
import gotourl.aging.Markers.Rule;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the server must have according to the manual. It uses none of the server's code. */
final class Ledger {
  static final int WEBHOOK_DAYS = 3;

  /** The time between two sweeps that erase expired history. */
  private static final int SWEEP_DAYS = HISTORY_DAYS;

  static final class Link {
    final Marker code;

    /** The marker in the target of each version, oldest first. */
    final List<Marker> versions = new ArrayList<>();

    /** The day on whose afternoon the link expires. */
    LocalDate expires = Markers.NEVER;

    LocalDate changed;
    boolean isTrashed;
    long clicks;

    private Link(Marker code, Marker target) {
      this.code = code;
      this.changed = code.created;
      versions.add(target);
    }

    Marker target() {
      return versions.getLast();
    }
  }

  record Click(Instant time, Link link, String userAgent, boolean isBot) {}

  private final Set<Link> links = new LinkedHashSet<>();
  private final NavigableMap<Instant, List<Click>> clicks = new TreeMap<>();
  private final Map<String, Long> events = new TreeMap<>();

  /** Returns all links including those in the trash, oldest first. */
  List<Link> links() {
    return List.copyOf(links);
  }

  List<Click> clicks(Instant from, Instant until) {
    return clicks.subMap(from, until).values().stream().flatMap(List::stream).toList();
  }

  Map<String, Long> events() {
    return events;
  }

  void addEvent(String type) {
    events.merge(type, 1L, Long::sum);
  }

  Link add(Marker code, Marker target) {
    Link link = new Link(code, target);
    links.add(link);
    return link;
  }

  void click(Click click) {
    clicks.computeIfAbsent(click.time, _ -> new ArrayList<>()).add(click);
    click.link.clicks++;
    addEvent("link.clicked");
  }

  void edit(Link link, Marker target, LocalDate day) {
    addVersion(link, target, day);
    addEvent("link.updated");
  }

  void trash(Link link, LocalDate day) {
    link.isTrashed = true;
    addVersion(link, link.target(), day);
    addEvent("link.deleted");
  }

  /** Deletes a link permanently. Its clicks stay, and the rest expires with its history. */
  void delete(Link link, LocalDate day) {
    links.remove(link);
    addVersion(link, link.target(), day);
    expireWithHistory(link.target(), Rule.DELETED_LINK, day);
    expireWithHistory(link.code, Rule.DELETED_LINK, day);
    addEvent("link.deleted");
  }

  void purge(Link link, LocalDate day) {
    links.remove(link);
    clicks.values().forEach(burst -> burst.removeIf(click -> click.link.equals(link)));
    Stream.concat(Stream.of(link.code), link.versions.stream())
        .forEach(marker -> marker.expire(Rule.PURGE, day, day.plusDays(WEBHOOK_DAYS)));
    addEvent("link.deleted");
  }

  /** Applies what {@code -bin-days} and {@code -expired-days} did after the noon of this day. */
  void cleanUp(LocalDate day) {
    for (Link link : links()) {
      if (link.isTrashed && link.changed.plusDays(BIN_DAYS).equals(day)) {
        delete(link, day);
      } else if (!link.isTrashed && link.expires.plusDays(EXPIRED_DAYS).equals(day)) {
        trash(link, day);
      }
    }
  }

  private static void addVersion(Link link, Marker target, LocalDate day) {
    link.changed = day;
    link.versions.add(target);
    int oldestKept = Math.max(0, link.versions.size() - 1 - HISTORY_VERSIONS);
    List<Marker> kept = link.versions.subList(oldestKept, link.versions.size());
    kept.stream()
        .filter(marker -> !marker.equals(target))
        .forEach(marker -> expireWithHistory(marker, Rule.HISTORY_DAYS, day));
    if (oldestKept > 0 && !kept.contains(link.versions.get(oldestKept - 1))) {
      link.versions
          .get(oldestKept - 1)
          .expire(Rule.HISTORY_VERSIONS, day, day.plusDays(SWEEP_DAYS));
    }
  }

  /** A change extends the history, but a version that has already expired may be gone. */
  private static void expireWithHistory(Marker marker, Rule rule, LocalDate changed) {
    LocalDate end = changed.plusDays(HISTORY_DAYS);
    boolean isStillKept = marker.keptUntil.isAfter(changed.plusDays(1));
    marker.expire(rule, isStillKept ? end : changed, end.plusDays(SWEEP_DAYS));
  }
}

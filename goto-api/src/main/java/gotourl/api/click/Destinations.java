package gotourl.api.click;

import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.Dimension;
import gotourl.click.QueryBudget;
import gotourl.json.JsonObject;
import gotourl.link.AbTestStage;
import gotourl.link.Link;
import gotourl.link.rule.Rule;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Finds out from a link's history and its past A/B tests where its clicks went. */
final class Destinations {

  /** The target of the clicks that match no rule. It is empty if it is no longer known. */
  private record Default(String target, boolean isVariant, boolean isCurrent) {}

  private static final Default UNKNOWN = new Default("", false, false);

  /** A current or earlier rule. */
  private record Ruled(String id, String target, boolean isVariant) {}

  private static final JsonObject<Ruled> RULE =
      new JsonObject<Ruled>()
          .field("id", TEXT, Ruled::id)
          .field("longUrl", TEXT, Ruled::target)
          .field("variant", FLAG, Ruled::isVariant)
          .doc("Whether the rule is a variant in an A/B test.");

  private static final JsonObject<Map.Entry<Default, Long>> DEFAULT =
      new JsonObject<Map.Entry<Default, Long>>()
          .field("longUrl", TEXT.nullFor(""), row -> row.getKey().target)
          .doc("Null if the link's history no longer has it.")
          .field("variant", FLAG, row -> row.getKey().isVariant)
          .doc("Whether it was a variant in an A/B test.")
          .field("current", FLAG, row -> row.getKey().isCurrent)
          .doc("Whether the link has this longUrl now.")
          .field("clicks", COUNT, Map.Entry::getValue);

  static final JsonObject<Destinations> JSON =
      new JsonObject<Destinations>()
          .field("rules", RULE.list(), all -> List.copyOf(all.rules.values()))
          .doc("The link's current and earlier rules.")
          .field("defaults", DEFAULT.list(), all -> List.copyOf(all.counts.entrySet()))
          .doc(
              "The clicks that matched no rule, oldest target first. Empty if the link has kept its target since the start of the time range, and no A/B test has begun or ended.")
          .named("Destinations");

  private final Map<String, Ruled> rules = new TreeMap<>();
  private final Map<Default, Long> counts = new LinkedHashMap<>();

  /** Each default, by the second from which it has the clicks. */
  private final NavigableMap<Instant, Default> defaults = new TreeMap<>();

  /** Joins the stages of a link's tests with its versions, which come newest first. */
  Destinations(Link link, List<AbTestStage> abTests, List<Link> versions) {
    List<AbTestStage> stages =
        new ArrayList<>(List.of(new AbTestStage(Instant.EPOCH, "", Map.of())));
    stages.addAll(abTests);
    for (Link version : versions.reversed()) {
      stages.add(AbTestStage.of(version));
      for (Rule rule : version.settings().rules().rules()) {
        rules.put(rule.id(), new Ruled(rule.id(), rule.target(), rule.isAbTest()));
      }
    }
    for (AbTestStage stage : stages) {
      stage.variants().forEach((id, target) -> rules.put(id, new Ruled(id, target, true)));
      defaults.put(
          stage.since().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1),
          new Default(
              stage.target(), !stage.variants().isEmpty(), stage.target().equals(link.target())));
    }
  }

  /** Divides the clicks that matched no rule among the defaults, if there were several. */
  Destinations count(ClickStore clicks, ClickFilter filter, Timespan time, QueryBudget budget) {
    Instant start = defaults.floorKey(time.from().toInstant());
    var spans = start == null ? defaults : defaults.tailMap(start, true);
    Set<Default> distinct = new HashSet<>(spans.values());
    if (distinct.stream().noneMatch(Default::isVariant)) {
      distinct.remove(UNKNOWN); // An expired version is no sign that the target has changed.
    }
    if (distinct.size() < 2 || !filter.accepts(Dimension.RULE, Click.OWN_TARGET)) {
      return this;
    }
    Map<Dimension, Set<String>> values = new TreeMap<>(filter.values());
    values.put(Dimension.RULE, Set.of(Click.OWN_TARGET));
    RangeCounts totals =
        new RangeCounts(
            clicks, time, RangeCounts.totals(filter.with(values), time), Set.of(), budget);
    ZonedDateTime from = time.from();
    for (Map.Entry<Instant, Default> span : spans.entrySet()) {
      Instant end = spans.higherKey(span.getKey());
      ZonedDateTime until = end == null ? time.until() : time.first(time.elapsedAt(end)).until();
      counts.merge(span.getValue(), totals.of(new Timespan(from, until)).clicks(), Long::sum);
      from = until;
    }
    counts.values().removeIf(count -> count == 0);
    return this;
  }
}

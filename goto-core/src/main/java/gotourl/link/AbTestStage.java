package gotourl.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.io.Varint;
import gotourl.link.rule.Rule;
import gotourl.link.rule.Rules;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The targets of a link's A/B test from some time until the next stage. A link keeps its stages
 * because its clicks outlast its history, and name a variant only by the ID of its rule.
 *
 * @param target the link's own target. It is empty in the stored stage that ends a test.
 * @param variants the targets of the test's rules by rule ID, or none if no test is running
 */
public record AbTestStage(Instant since, String target, Map<String, String> variants) {

  /** The limit on a link's encoded stages, which is about a dozen tests with typical URLs. */
  public static final int MAX_BYTES = 4_096;

  /** Returns the targets of a version. The first version also covers earlier, imported clicks. */
  public static AbTestStage of(Link version) {
    Map<String, String> variants = new TreeMap<>();
    version.settings().rules().rules().stream()
        .filter(Rule::isAbTest)
        .forEach(rule -> variants.put(rule.id(), rule.target()));
    return new AbTestStage(
        version.version() == 1 ? Instant.EPOCH : version.changed(), version.target(), variants);
  }

  /** Returns the stages that a link keeps after a change. The oldest are dropped at the limit. */
  static List<AbTestStage> after(Link before, Link next) {
    List<AbTestStage> stages = new ArrayList<>(before.lineage().abTests());
    for (AbTestStage stage : List.of(of(before), of(next))) {
      AbTestStage end = new AbTestStage(stage.since, "", Map.of());
      AbTestStage kept = stage.variants.isEmpty() ? end : stage;
      AbTestStage last = stages.isEmpty() ? end : stages.getLast();
      if (!kept.target.equals(last.target) || !kept.variants.equals(last.variants)) {
        stages.add(kept);
      }
    }
    int room = stages.isEmpty() || hasHugeRules(next) ? 0 : MAX_BYTES;
    while (stages.stream().mapToInt(AbTestStage::maxBytes).sum() > room) {
      stages.removeFirst();
    }
    return stages;
  }

  /** Returns whether the rules are so long that the stages might not fit in a journal record. */
  private static boolean hasHugeRules(Link link) {
    return link.settings().rules().texts().stream().mapToInt(Rule.RuleText::footprint).sum()
        > Rules.MAX_CHARS * 3 / 4;
  }

  int maxBytes() {
    return Varint.MAX_LONG_BYTES + toBytes().length;
  }

  byte[] toBytes() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Varint.write(out, since.toEpochMilli());
    Varint.write(out, variants.size());
    List<String> texts = new ArrayList<>();
    new TreeMap<>(variants).forEach((id, url) -> texts.addAll(List.of(id, url)));
    texts.add(target);
    for (String text : texts) {
      Varint.write(out, text.getBytes(UTF_8).length);
      out.writeBytes(text.getBytes(UTF_8));
    }
    return out.toByteArray();
  }

  static AbTestStage read(ByteBuffer in) {
    Instant since = Instant.ofEpochMilli(Varint.read(in));
    Map<String, String> variants = new TreeMap<>();
    for (long left = Varint.read(in); left > 0; left--) {
      variants.put(Varint.readText(in), Varint.readText(in));
    }
    return new AbTestStage(since, Varint.readText(in), variants);
  }
}

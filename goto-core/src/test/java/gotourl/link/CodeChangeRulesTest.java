package gotourl.link;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.CodeChangeRules.Plan;
import gotourl.link.CodeChangeRules.Rejected;
import gotourl.link.code.LinkKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CodeChangeRulesTest {

  private static final LinkContent CONTENT = LinkContent.to("https://example.org/");

  private final Map<LinkKey, Link> links = new HashMap<>();

  @Test
  void aPlanRepointsOnlyCodesThatStillBelongToTheLink() {
    Link link = link("now", List.of("kept", "reused", "deleted"));
    put("reused", CONTENT);
    links.remove(key("deleted"));
    Plan plan = (Plan) decide(link, "next");
    assertThat(plan.atNewCode(CONTENT).metadata().previousCodes()).containsExactly("kept", "now");
    assertThat(plan.previous())
        .extracting(old -> plan.repointed(old).settings().movedTo())
        .containsExactly(Optional.of("next"));
  }

  @Test
  void theCodeOfAnotherLinkIsTaken() {
    Link other = link("other", List.of());
    assertThat(decide(link("now", List.of()), "other"))
        .isEqualTo(new Rejected(new LinkStore.Taken(other)));
  }

  @Test
  void atTheLimitALinkCanOnlyReturnToAPreviousCode() {
    Link link =
        link(
            "now",
            IntStream.range(0, LinkMetadata.MAX_PREVIOUS_CODES).mapToObj(i -> "c" + i).toList());
    assertThat(decide(link, "next")).isEqualTo(new Rejected(new LinkStore.TooManyCodes()));
    assertThat(((Plan) decide(link, "c3")).atNewCode(CONTENT).metadata().previousCodes())
        .doesNotContain("c3")
        .endsWith("now");
  }

  @Test
  void aDeletedCodeIsRemovedOnlyFromItsOwnLink() {
    Link link = link("now", List.of("a", "b"));
    Link deleted = find(key("a")).orElseThrow();
    assertThat(
            CodeChangeRules.withoutCode(link, deleted, Instant.EPOCH)
                .map(rest -> rest.metadata().previousCodes()))
        .contains(List.of("b"));
    assertThat(CodeChangeRules.withoutCode(put("now", CONTENT), deleted, Instant.EPOCH)).isEmpty();
  }

  @Test
  void aDeletedAliasNeverDisplacesTheClicksOfAnotherCode() {
    Link alias = put("a", CONTENT.movedTo("now", true));
    Lineage full =
        new Lineage(
            0,
            LongStream.range(0, Lineage.MAX_DELETED_CODES).map(i -> i + 9).boxed().toList(),
            List.of());
    Link link =
        put(
                "now",
                CONTENT.withMetadata(CONTENT.metadata().withOtherCodes(List.of("a"), List.of("a"))))
            .withLineage(full);

    assertThat(CodeChangeRules.displacesOldest(link, alias)).isFalse();
    assertThat(CodeChangeRules.withoutCode(link, alias, Instant.EPOCH).map(Link::lineage))
        .contains(full);
  }

  private CodeChangeRules.Decision decide(Link link, String code) {
    return CodeChangeRules.decide(link, key(code), this::find);
  }

  private Optional<Link> find(LinkKey key) {
    return Optional.ofNullable(links.get(key));
  }

  private Link link(String code, List<String> previousCodes) {
    previousCodes.forEach(previous -> put(previous, CONTENT.movedTo(code, true)));
    return put(code, CONTENT.withMetadata(CONTENT.metadata().withPreviousCodes(previousCodes)));
  }

  private Link put(String code, LinkContent content) {
    Link link = new Link(links.size(), 1, key(code), content, Instant.EPOCH, Instant.EPOCH);
    links.put(link.key(), link);
    return link;
  }
}

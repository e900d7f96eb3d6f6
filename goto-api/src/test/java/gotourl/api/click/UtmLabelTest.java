package gotourl.api.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.rule.Condition;
import gotourl.link.rule.Rule;
import gotourl.link.rule.Rules;
import gotourl.support.Keys;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UtmLabelTest {

  private static final String PAGE = "https://example.org/";

  private static String label(String query, String... variants) {
    List<Rule> rules =
        Stream.of(variants)
            .map(variant -> new Rule(PAGE + variant, List.of(new Condition.OfShare(5_000))))
            .toList();
    LinkContent content =
        LinkContent.to(PAGE + query).withSettings(LinkSettings.NONE.withRules(new Rules(rules)));
    return UtmLabel.of(new Link(1, 1, Keys.key("docs"), content, Instant.EPOCH, Instant.EPOCH));
  }

  @Test
  void isTheContentOrElseTheTerm() {
    assertThat(label("?utm_term=shoes&utm_content=top&utm_content=side#end")).isEqualTo("top");
    assertThat(label("?utm_content=&UTM_TERM=gr%C3%BCne+Schuhe")).isEqualTo("grüne Schuhe");
    assertThat(label("?utm_content=100%")).isEqualTo("100%");
    assertThat(label("?utm_content=" + "😀".repeat(200))).isEqualTo("😀".repeat(128));
    assertThat(label("")).isEmpty();
    assertThat(label("?next=/?utm_content=top")).isEmpty();
    assertThat(label("#/page?utm_content=top")).isEmpty();
  }

  @Test
  void leavesOutTheVariantOfAnAbTest() {
    assertThat(label("?utm_content=top-variant-a", "?utm_content=top-variant-b")).isEqualTo("top");
    assertThat(label("?utm_content=variant-a", "?utm_content=variant-b")).isEmpty();
    assertThat(label("?utm_content=variant-a")).isEqualTo("variant-a");
  }
}

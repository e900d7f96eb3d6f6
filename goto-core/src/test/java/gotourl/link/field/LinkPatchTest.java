package gotourl.link.field;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkContent;
import gotourl.support.RandomLinkContent;
import gotourl.support.SampleLinkFields;
import gotourl.support.Seed;
import gotourl.support.TagCounts;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LinkPatchTest {

  @Test
  void thePatchBetweenTwoContentsTurnsTheFirstIntoTheSecond() {
    Random random = new Random(Seed.next("LinkPatch"));
    for (int round = Seed.rounds(200, 20_000); round > 0; round--) {
      LinkContent before = content(random);
      LinkContent after = content(random);

      LinkContent patched = LinkPatch.between(before, after).applyTo(before);

      assertThat(patched).isEqualTo(after.withAuthor(before.author()));
      assertThat(LinkPatch.between(patched, after).fields()).isEmpty();
    }
  }

  @Test
  void aPatchHasOnlyTheFieldsThatDiffer() {
    for (LinkField field : LinkField.SIMPLE) {
      LinkPatch patch = LinkPatch.between(SampleLinkFields.PLAIN, SampleLinkFields.with(field));

      assertThat(patch.fields()).containsExactly(field);
      assertThat(patch.without(field).isEmpty()).isTrue();
    }
  }

  @Test
  void aNullValueRestoresTheDefault() {
    LinkPatch patch = LinkPatch.NONE;
    for (LinkField field : LinkField.SIMPLE) {
      patch = patch.with(field, null);
    }

    assertThat(patch.applyTo(SampleLinkFields.withAll())).isEqualTo(SampleLinkFields.PLAIN);
  }

  @Test
  void aNormalizedValueIsTheOneThatALinkStores() {
    assertThat(LinkField.OG_IMAGE.normalize("HTTPS://Example.org/ä"))
        .isEqualTo("https://example.org/%C3%A4");
    assertThat(LinkField.TEMPLATE.normalize("")).isNull();
    assertThat(LinkField.ENABLED.normalize(null)).isEqualTo(true);
    for (LinkField field : LinkField.CONTENT) {
      Object stored = field.get(SampleLinkFields.withAll());
      assertThat(field.normalize(stored)).as(field.label()).isEqualTo(stored);
    }
  }

  private static LinkContent content(Random random) {
    if (random.nextInt(5) == 0) {
      return random.nextBoolean() ? SampleLinkFields.PLAIN : SampleLinkFields.withAll();
    }
    LinkContent content = RandomLinkContent.of(random, "https://example.org/" + random.nextInt(3));
    return content.withMetadata(
        content.metadata().withTags(TagCounts.tags("tag" + random.nextInt(3))));
  }
}

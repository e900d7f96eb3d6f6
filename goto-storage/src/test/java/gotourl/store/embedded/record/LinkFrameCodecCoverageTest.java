package gotourl.store.embedded.record;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Lineage;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.field.LinkField;
import gotourl.support.SampleLinkFields;
import org.junit.jupiter.api.Test;

/** Fails if the hand-written frame codec does not store one of the {@link LinkField}s. */
class LinkFrameCodecCoverageTest {

  @Test
  void eachSimpleFieldIsStoredOnItsOwn() {
    assertThat(LinkField.SIMPLE).allSatisfy(field -> assertStored(SampleLinkFields.with(field)));
  }

  @Test
  void allSimpleFieldsAreStoredTogether() {
    assertStored(SampleLinkFields.withAll());
  }

  @Test
  void redirectsSkipExactlyTheMetadata() {
    assertThat(LinkField.SIMPLE)
        .allSatisfy(field -> {
          LinkContent content = SampleLinkFields.with(field);
          int firstTag = write(content)[0];
          assertThat(LinkFrameCodec.isMetadata(firstTag))
              .isEqualTo(content.settings().equals(LinkSettings.NONE));
        });
  }

  private static byte[] write(LinkContent content) {
    return LinkFrameCodec.of(content, Lineage.NONE, LinkFrameCodec.NO_BYTES).write();
  }

  private static void assertStored(LinkContent content) {
    byte[] bytes = write(content);

    LinkFrameCodec read = LinkFrameCodec.read(bytes, 0, bytes.length);

    assertThat(read.settings()).isEqualTo(content.settings());
    assertThat(read.metadata()).isEqualTo(content.metadata());
  }
}

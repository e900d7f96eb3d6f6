package gotourl.store.embedded.record;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Lineage;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests what happens to a link's aliases when the link is saved by an older version of Goto that
 * does not know the alias field.
 */
class AliasFieldTest {

  @Test
  void aliasesRemainAliasesIfTheOlderVersionAddsAPreviousCode() {
    LinkMetadata read = savedByOlderVersion(List.of("a", "b", "old"));
    assertThat(read.aliases()).containsExactly("a", "b");
    assertThat(read.previousCodes()).containsExactly("old");
  }

  @Test
  void aPreviousCodeDoesNotTakeThePlaceOfADeletedAlias() {
    LinkMetadata read = savedByOlderVersion(List.of("b", "old"));
    assertThat(read.aliases()).isEmpty();
    assertThat(read.previousCodes()).containsExactly("b", "old");
  }

  /**
   * Starts with a link that has the aliases "a" and "b", and simulates a save by an older version
   * of Goto. That version replaces the link's other codes with {@code codes}, and copies the alias
   * field unchanged because it does not know the field.
   */
  private static LinkMetadata savedByOlderVersion(List<String> codes) {
    byte[] before =
        write(LinkMetadata.EMPTY.withAliases(List.of("a", "b")), LinkFrameCodec.NO_BYTES);
    byte[] unknown = Arrays.copyOfRange(before, before.length - 7, before.length);
    byte[] after = write(LinkMetadata.EMPTY.withPreviousCodes(codes), unknown);
    return LinkFrameCodec.read(after, 0, after.length).metadata();
  }

  private static byte[] write(LinkMetadata metadata, byte[] unknown) {
    return LinkFrameCodec.of(
            LinkContent.to("http://a/").withMetadata(metadata), Lineage.NONE, unknown)
        .write();
  }
}

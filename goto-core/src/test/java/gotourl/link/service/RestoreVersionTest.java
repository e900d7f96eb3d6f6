package gotourl.link.service;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.owner.Owner;
import org.junit.jupiter.api.Test;

class RestoreVersionTest {

  private static LinkContent version(String target, String group, boolean isPrivate) {
    return new LinkContent(
        target,
        LinkSettings.NONE.withPrivate(isPrivate),
        LinkMetadata.EMPTY.withOwner(Owner.ofGroup(group)),
        LinkContent.NO_AUTHOR);
  }

  private static LinkContent restore(LinkContent earlier, LinkContent current) {
    return LinkEdit.restoring(current, earlier, LinkContent.NO_AUTHOR).of(current);
  }

  @Test
  void theLinkKeepsItsOwnerAndStaysPrivate() {
    assertThat(
            restore(
                version("http://old/", "Sales", false), version("http://new/", "Support", true)))
        .isEqualTo(version("http://old/", "Support", true));
  }

  @Test
  void aPrivateVersionIsNotPublished() {
    assertThat(
            restore(version("http://old/", "Sales", true), version("http://new/", "Sales", false)))
        .isEqualTo(version("http://old/", "Sales", true));
  }
}

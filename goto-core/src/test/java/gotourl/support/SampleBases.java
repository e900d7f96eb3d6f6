package gotourl.support;

import gotourl.link.ApplyBase;
import gotourl.link.LinkContent;
import gotourl.link.TagName;
import gotourl.link.Tags;
import java.nio.ByteBuffer;
import java.util.List;

/** Bases of a file of {@code goto apply} that has the tag {@code git}. */
public final class SampleBases {

  public static final TagName TAG = TagName.ofStored("git");
  public static final Tags TAGS = Tags.of(List.of(TAG));

  /** The base of a link that the file no longer lists. */
  public static final ApplyBase UNLISTED = ApplyBase.of(TAG, false, ByteBuffer.allocate(0));

  private SampleBases() {}

  /** Returns the base of a link that the file lists. Each value gives another base. */
  public static ApplyBase listed(int value) {
    return ApplyBase.of(TAG, true, ByteBuffer.wrap(new byte[] {(byte) value}));
  }

  /** Returns the content with the file's tag and this base. */
  public static LinkContent applied(LinkContent content, ApplyBase base) {
    return content.withMetadata(content.metadata().withTags(TAGS).withApplyBase(base));
  }
}

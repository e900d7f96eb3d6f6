package gotourl.support;

import gotourl.link.ApplyBase;
import gotourl.link.LinkContent;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.field.ApplyValues;
import gotourl.link.field.LinkField;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Bases of a file of {@code goto apply} that has the tag {@code git}. */
public final class SampleBases {

  public static final TagName TAG = TagName.ofStored("git");
  public static final Tags TAGS = Tags.of(List.of(TAG));

  /** The base of a link that the file no longer lists. */
  public static final ApplyBase UNLISTED =
      new ApplyValues(0, Map.of(LinkField.STATE, 1), Optional.empty()).toBase(TAG);

  private SampleBases() {}

  /** Returns the base of a link that the file lists. Each value gives another base. */
  public static ApplyBase listed(int value) {
    return new ApplyValues(value, Map.of(), Optional.empty()).toBase(TAG);
  }

  /** Returns the content with the file's tag and this base. */
  public static LinkContent applied(LinkContent content, ApplyBase base) {
    return content.withMetadata(content.metadata().withTags(TAGS).withApplyBase(base));
  }
}

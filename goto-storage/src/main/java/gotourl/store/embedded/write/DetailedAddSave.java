package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.AddOptions;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.Tags;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.record.NumberedTags;
import gotourl.store.embedded.record.RetryField;
import gotourl.store.embedded.record.VisitsField;
import gotourl.store.embedded.table.StoreTables;
import org.jspecify.annotations.Nullable;

/**
 * Adds an imported or tagged link. Its link and tag numbers are assigned on the save loop, so its
 * frame is encoded there too. {@link AddSave} is the fast path for all other links.
 */
public final class DetailedAddSave extends NewLinkSave {

  private final Lineage lineage;

  /** The added link, with its tags resolved to tag numbers. */
  private @Nullable Link added;

  public DetailedAddSave(
      LinkRecordWriter recordWriter,
      StoreTables tables,
      LinkKey key,
      LinkContent content,
      AddOptions options) {
    this(recordWriter, tables, key, content, options, Lineage.NONE);
  }

  DetailedAddSave(
      LinkRecordWriter recordWriter,
      StoreTables tables,
      LinkKey key,
      LinkContent content,
      AddOptions options,
      Lineage lineage) {
    super(
        recordWriter,
        tables,
        maxBytes(key, content) + RetryField.BYTES,
        tables.links().hashed(key).hash(),
        key,
        content,
        options);
    this.lineage = lineage;
  }

  @Override
  Lineage lineage() {
    return lineage;
  }

  @Override
  void add(Batch batch) {
    recordWriter.tags().frames().begin();
    if (NumberedTags.isNone(content.metadata().tags())) {
      add(batch, Tags.NONE);
    } else {
      recordWriter
          .tags()
          .intern(batch, content.metadata().tags())
          .ifPresentOrElse(interned -> add(batch, interned), this::decidedTooManyTags);
    }
  }

  private void add(Batch batch, Tags interned) {
    LinkContent numbered = content.withMetadata(content.metadata().withTags(interned));
    Link link = recordWriter.newLink(batch, key, numbered, options.origin()).withLineage(lineage);
    byte[] fields =
        options
            .idempotencyKey()
            .map(RetryField::write)
            .orElseGet(() -> VisitsField.write(options.origin().visits()));
    long position = recordWriter.addVersion(batch, hash(), link, fields);
    change(recordWriter.tags().frames().change());
    added = link;
    added(link, position);
  }

  @Override
  protected void publish() {
    super.publish();
    if (added != null) {
      tables().auxiliary().tags().count(LinkRecordWriter.counted(added), 1);
      if (options.origin().visits() > 0) {
        tables().auxiliary().visits().atLeast(added.number(), options.origin().visits());
      }
    }
  }
}

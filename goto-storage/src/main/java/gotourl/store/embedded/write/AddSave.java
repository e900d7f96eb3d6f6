package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.AddOptions;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.record.DomainField;
import gotourl.store.embedded.record.LinkFrameCodec;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.record.RetryField;
import gotourl.store.embedded.table.StoreTables;

/**
 * Adds a link, doing as much work as possible on the caller's thread. The save loop then reads only
 * this object and {@link #codeAndRest}, so it fetches just four cache lines from the caller's core.
 */
public final class AddSave extends NewLinkSave {

  private final int kind;
  private final byte[] codeAndRest;

  private AddSave(
      LinkRecordWriter recordWriter,
      StoreTables tables,
      int maxBytes,
      long hash,
      LinkKey key,
      LinkContent content,
      int kind,
      byte[] codeAndRest,
      AddOptions options) {
    super(recordWriter, tables, maxBytes, hash, key, content, options);
    this.kind = kind;
    this.codeAndRest = codeAndRest;
  }

  /** Prepares a save for a link, which must not have tags. */
  public static AddSave of(
      LinkRecordWriter recordWriter,
      StoreTables tables,
      LinkKey key,
      LinkContent content,
      AddOptions options) {
    byte[] retry = options.idempotencyKey().map(RetryField::write).orElse(LinkFrameCodec.NO_BYTES);
    byte[] fields = DomainField.before(key.domain(), fieldsWithoutTags(content, retry).write());
    int kind = fields.length == 0 ? RecordCodec.ADD : RecordCodec.ADD | RecordCodec.HAS_FIELDS;
    byte[] codeAndRest = RecordCodec.codeAndRest(key, fields, content.target());
    long hash = tables.links().keyHash().of(key.domain(), codeAndRest, 1, codeAndRest[0] & 0xff);
    int maxBytes =
        maxBytes(key, content.target()) + fields.length + content.settings().rules().footprint();
    return new AddSave(
        recordWriter, tables, maxBytes, hash, key, content, kind, codeAndRest, options);
  }

  @Override
  protected void prepareToDecide() {
    super.prepareToDecide();
    recordWriter.touch(codeAndRest);
  }

  @Override
  void add(Batch batch) {
    Link link = recordWriter.newLink(key, content);
    added(link, recordWriter.add(batch, hash(), link, kind, codeAndRest));
  }
}

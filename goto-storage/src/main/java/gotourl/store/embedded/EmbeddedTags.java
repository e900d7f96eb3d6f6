package gotourl.store.embedded;

import gotourl.journal.Batch;
import gotourl.journal.SaveLoop;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.service.TagRules;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.record.TagCodec;
import gotourl.store.embedded.table.StoreTables;
import gotourl.store.embedded.write.AuxiliarySave;
import gotourl.store.embedded.write.TagRecordWriter;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The embedded {@link TagStore}, which saves to the link journal and reads from memory. */
record EmbeddedTags(StoreTables tables, TagRecordWriter recordWriter, SaveLoop saveLoop)
    implements TagStore {

  private static final int MAX_FRAME_BYTES = TagCodec.maxBytes() + RecordCodec.FRAME_OVERHEAD_BYTES;

  @Override
  public List<Tag> all() {
    return tables.auxiliary().tags().all();
  }

  @Override
  public int size() {
    return tables.auxiliary().tags().size();
  }

  @Override
  public boolean exists(TagName name) {
    return tables.auxiliary().tags().number(name).isPresent();
  }

  @Override
  public CompletionStage<CreateOutcome> create(TagName name) {
    return save(rules -> rules.create(name), unsaved -> unsaved);
  }

  @Override
  public CompletionStage<Renamed> rename(TagName from, TagName to) {
    return save(rules -> rules.rename(from, to), unsaved -> unsaved);
  }

  @Override
  public CompletionStage<Deleted> delete(TagName name) {
    return save(rules -> rules.delete(name), unsaved -> unsaved);
  }

  private <O> CompletionStage<O> save(Function<TagRules, O> rule, Function<Unsaved, O> onUnsaved) {
    Function<Batch, O> decision = rule.compose(recordWriter::rules);
    return new AuxiliarySave<>(tables, MAX_FRAME_BYTES, recordWriter.frames(), decision, onUnsaved)
        .submitTo(saveLoop);
  }
}

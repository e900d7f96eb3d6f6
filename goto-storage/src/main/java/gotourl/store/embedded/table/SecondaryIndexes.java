package gotourl.store.embedded.table;

import gotourl.link.AddOptions;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.record.TagTable;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The secondary link indexes: links by idempotency key, by external ID and by target, and crawlable
 * links. All of them can be rebuilt from the journal. Only the thread that writes the {@link
 * LinkTable} modifies them.
 */
public final class SecondaryIndexes {

  private final RetryTable retries = new RetryTable();
  private final CrawlableNumbers crawlable = new CrawlableNumbers();
  private final ExternalIdIndex externalIds;

  /** The index of targets, or null if link reuse is disabled. */
  private @Nullable ReuseIndex reuse;

  SecondaryIndexes(LinkTable links) {
    externalIds = new ExternalIdIndex(links);
  }

  public ExternalIdIndex externalIds() {
    return externalIds;
  }

  public RetryTable retries() {
    return retries;
  }

  public CrawlableNumbers crawlable() {
    return crawlable;
  }

  public @Nullable ReuseIndex reuse() {
    return reuse;
  }

  /** Enables the index of targets. Call it before other threads see the table. */
  ReuseIndex indexTargets(byte[] seed, TagTable tags, LongFunction<@Nullable Link> links) {
    ReuseIndex created = new ReuseIndex(seed, tags, links);
    reuse = created;
    return created;
  }

  public void added(
      LinkKey key, LinkContent content, long number, long createdMillis, AddOptions options) {
    if (reuse != null) {
      reuse.add(key, content, number);
    }
    ExternalId.of(key.domain(), content).ifPresent(id -> externalIds.add(id, number));
    if (content.settings().crawlable()) {
      crawlable.put(key.domain(), number, true);
    }
    if (options.idempotencyKey().isPresent()) {
      retries.put(new RetryTable.Entry(options.idempotencyKey().get(), number, createdMillis));
    }
  }

  /** Records a change. A new link has a null {@code from}, and a deleted link a null {@code to}. */
  public void changed(@Nullable Link from, @Nullable Link to) {
    crawlable.changed(from, to);
    if (from != null) {
      externalIds.changed(from, to);
    }
    if (reuse != null) {
      reuse.change(from, to);
    }
  }
}

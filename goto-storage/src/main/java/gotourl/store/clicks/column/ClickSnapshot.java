package gotourl.store.clicks.column;

import gotourl.click.ClickFilter.Links;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A consistent view of all clicks. Each click appears exactly once, either in a file or among the
 * recent clicks. The files stay mapped until the snapshot is closed.
 */
public final class ClickSnapshot implements AutoCloseable {

  /**
   * The clicks that one file holds for one month ({@link MonthFileId}).
   *
   * @param isMerged true for a monthly file, false for a delta file
   * @param through the click position up to which the file covers that month
   */
  public record Part(
      MonthFileId fileId,
      boolean isMerged,
      long through,
      MappedFile file,
      List<StoredClicks> blocks) {}

  private final List<Part> parts;
  private final List<RecentClicks.View> recent;
  private final Runnable close;

  public ClickSnapshot(List<Part> parts, List<RecentClicks.View> recent, Runnable close) {
    this.parts = parts;
    this.recent = recent;
    this.close = close;
  }

  /** Returns the stored clicks in arrival order. */
  public List<Part> parts() {
    return parts;
  }

  /** Returns all stored blocks, each mapped to whether its first-click columns are valid. */
  public Map<StoredClicks, Boolean> markedBlocks() {
    Map<StoredClicks, Boolean> marked = new LinkedHashMap<>();
    parts.forEach(part -> part.blocks.forEach(block -> marked.put(block, part.isMerged)));
    return marked;
  }

  /**
   * Returns the summaries of the link clicks or of the orphan visits, each with the blocks that it
   * covers.
   */
  public Map<MonthSummary, List<StoredClicks>> summaries(boolean ofOrphans) {
    Map<MonthSummary, List<StoredClicks>> summaries = new LinkedHashMap<>();
    for (Part part : parts) {
      MonthSummary summary = part.file.summary();
      if (summary != null && part.fileId.isOrphans() == ofOrphans) {
        summaries.put(summary, part.blocks);
      }
    }
    return summaries;
  }

  /** Returns the recent clicks in arrival order. */
  public List<RecentClicks.View> recent() {
    return recent;
  }

  /** Returns the blocks that may contain clicks on these links, in arrival order. */
  public List<ClickBlock> blocks(Links links) {
    List<ClickBlock> blocks = new ArrayList<>();
    for (Part part : parts) {
      if (part.fileId.isOrphans() ? links.hasOrphans() : hasLinks(links)) {
        blocks.addAll(part.blocks);
      }
    }
    blocks.addAll(recent());
    return blocks;
  }

  private static boolean hasLinks(Links links) {
    return links instanceof Links.All
        || (links instanceof LinkNumbers numbers
            && numbers.size() > 0
            && !Orphan.isOrphan(numbers.get(numbers.size() - 1)));
  }

  @Override
  public void close() {
    close.run();
  }
}

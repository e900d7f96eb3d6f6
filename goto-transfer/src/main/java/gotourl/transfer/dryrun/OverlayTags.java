package gotourl.transfer.dryrun;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.TagName;
import gotourl.link.TagStore;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The real store's tags, and the ones that an {@link OverlayStore} has added. */
final class OverlayTags implements TagStore {
  private final TagStore real;
  private final Set<TagName> added = new HashSet<>();

  OverlayTags(TagStore real) {
    this.real = real;
  }

  /** Creates the tags that are missing, unless there is no room for all of them. */
  synchronized boolean tryCreate(List<TagName> names) {
    List<TagName> missing = names.stream().filter(name -> !exists(name)).toList();
    return missing.isEmpty() || (size() + missing.size() <= MAX_TAGS && added.addAll(missing));
  }

  @Override
  public CompletionStage<CreateOutcome> create(TagName name) {
    return completedFuture(
        tryCreate(List.of(name)) ? new Known(new Tag(name, 0)) : new LimitReached());
  }

  @Override
  public synchronized int size() {
    return real.size() + added.size();
  }

  @Override
  public synchronized boolean exists(TagName name) {
    return added.contains(name) || real.exists(name);
  }

  @Override
  public List<Tag> all() {
    throw OverlayStore.unsupported();
  }

  @Override
  public CompletionStage<Renamed> rename(TagName from, TagName to) {
    throw OverlayStore.unsupported();
  }

  @Override
  public CompletionStage<Deleted> delete(TagName name) {
    throw OverlayStore.unsupported();
  }
}

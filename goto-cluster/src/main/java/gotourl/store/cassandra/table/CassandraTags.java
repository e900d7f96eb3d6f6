package gotourl.store.cassandra.table;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.Tags;
import gotourl.link.service.TagRules;
import gotourl.store.cassandra.session.CachedTable;
import gotourl.store.cassandra.session.CachedTable.Change;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterExecutor;
import gotourl.store.cassandra.session.PreparedQuery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The cluster's {@link TagStore}, which maps tag numbers to names in a {@link CachedTable}. */
public final class CassandraTags implements TagStore, TagList.Source {

  private static final String KEY = "z_aggregate_key";

  /** Begins the aggregate key of a new tag. No name contains it. */
  private static final String NUMBERED = ",";

  private final ClusterExecutor calls;
  private final CachedTable<TagList> table;
  private final PreparedQuery set;
  private final PreparedQuery delete;

  /**
   * Counts the links per tag. This field is set after construction to break a cycle: counting
   * depends on the links, and links depend on the tag names in this store.
   */
  private volatile TagCounts counts = _ -> 0;

  private volatile Function<LinkFilter, Optional<TagCounts>> filtered = _ -> Optional.empty();

  public interface TagCounts {
    long of(int tag);
  }

  public CassandraTags(CassandraSession session, ClusterExecutor calls) {
    this.calls = calls;
    table =
        new CachedTable<>(
            session, "tags", "name, " + KEY, CassandraTags::read, CassandraTags::patch);
    set =
        session.prepare(
            "INSERT INTO tags (scope, id, name, " + KEY + ") VALUES (0, :id, :name, :fixed)");
    delete = session.prepare("DELETE FROM tags WHERE scope = 0 AND id = :id");
  }

  public void countBy(TagCounts counts, Function<LinkFilter, Optional<TagCounts>> filtered) {
    this.counts = counts;
    this.filtered = filtered;
  }

  private static TagList patch(TagList tags, Set<Integer> numbers, List<Row> rows) {
    return tags.replacing(numbers, read(rows));
  }

  private static TagList read(List<Row> rows) {
    Map<Integer, String> keys = new HashMap<>();
    Map<Integer, TagName> names = new HashMap<>();
    for (Row row : rows) {
      names.put(row.getInt("id"), TagName.ofStored(String.valueOf(row.getString("name"))));
      Optional.ofNullable(row.getString(KEY)).ifPresent(key -> keys.put(row.getInt("id"), key));
    }
    return new TagList(names, keys);
  }

  public void refresh() {
    table.refresh();
  }

  /** Returns whether the tag has existed and was deleted. Its number is never used again. */
  public boolean wasDeleted(int number) {
    return number < table.nextId() && table.now().name(number).isEmpty();
  }

  @Override
  public TagList get() {
    return now();
  }

  /** Without its name, a tag would look deleted, and an edit would remove it from the link. */
  @Override
  public void load(Set<Integer> numbers) {
    if (table.isLoaded() && numbers.stream().anyMatch(number -> number >= table.nextId())) {
      table.refresh();
    }
  }

  public TagList now() {
    return table.now();
  }

  /**
   * Returns the link content with its tag names replaced by tag numbers, or empty if the tag limit
   * is reached. This method blocks only if it has to create missing tags.
   */
  public Optional<LinkContent> intern(LinkContent content) {
    Tags tags = content.metadata().tags();
    if (tags.isEmpty()) {
      return Optional.of(content);
    }
    List<TagName> names = tags.names();
    return changeIfMissing(names, rules -> rules.intern(names))
        .map(numbers ->
            content.withMetadata(
                content.metadata().withTags(NumberedTagSet.of(Set.copyOf(numbers), table::now))));
  }

  /** Returns a tag's key, or empty if it was deleted. Blocks if the tag is new to this server. */
  public Optional<String> aggregateKey(int number) {
    if (number >= table.nextId()) {
      table.refresh();
    }
    return table.now().aggregateKey(number);
  }

  /** An unknown name gets a key without clicks, because it may be another tag's earlier name. */
  @Override
  public String aggregateKey(TagName name) {
    TagList tags = table.now();
    return tags.number(name).flatMap(tags::aggregateKey).orElse(NUMBERED);
  }

  public boolean hasAll(LinkContent content) {
    return table.now().hasAll(content.metadata().tags().names());
  }

  @Override
  public List<Tag> all() {
    return withCounts(counts);
  }

  @Override
  public Optional<List<Tag>> counted(LinkFilter filter) {
    return filtered.apply(filter).map(this::withCounts);
  }

  private List<Tag> withCounts(TagCounts counts) {
    List<Tag> all = new ArrayList<>();
    table.now().all().forEach((name, number) -> all.add(new Tag(name, counts.of(number))));
    return all;
  }

  @Override
  public int size() {
    return table.now().size();
  }

  @Override
  public boolean exists(TagName name) {
    return table.now().number(name).isPresent();
  }

  @Override
  public CompletionStage<CreateOutcome> create(TagName name) {
    return calls.save(
        () -> changeIfMissing(List.of(name), rules -> rules.create(name)), unsaved -> unsaved);
  }

  @Override
  public CompletionStage<Renamed> rename(TagName from, TagName to) {
    return calls.save(() -> change(rules -> rules.rename(from, to)), unsaved -> unsaved);
  }

  @Override
  public CompletionStage<Deleted> delete(TagName name) {
    return calls.save(() -> change(rules -> rules.delete(name)), unsaved -> unsaved);
  }

  /** Runs an operation that only creates missing tags. Skips the cluster if all tags are cached. */
  private <O> O changeIfMissing(List<TagName> names, Function<TagRules, O> rule) {
    TagList cached = table.now();
    return cached.hasAll(names)
        ? rule.apply(new TagRules(new PendingChange(cached, table.nextId())))
        : change(rule);
  }

  private <O> O change(Function<TagRules, O> rule) {
    return table.change(seen -> {
      PendingChange change = new PendingChange(seen.state(), seen.nextId());
      O outcome = rule.apply(new TagRules(change));
      return new Change<>(outcome, change.tags, change.statements, change.next - seen.nextId());
    });
  }

  private final class PendingChange implements TagRules.Table {

    private final List<BoundStatement> statements = new ArrayList<>();
    private TagList tags;
    private int next;

    PendingChange(TagList tags, int next) {
      this.tags = tags;
      this.next = next;
    }

    @Override
    public Optional<Integer> number(TagName name) {
      return tags.number(name);
    }

    @Override
    public Tag tag(int number) {
      return new Tag(tags.name(number).orElseThrow(), counts.of(number));
    }

    @Override
    public int size() {
      return tags.size();
    }

    @Override
    public int nextNumber() {
      return next;
    }

    @Override
    public void put(Map<Integer, TagName> names) {
      Map<Integer, String> keys = new HashMap<>();
      names.forEach((number, name) -> {
        String key = tags.aggregateKey(number).orElse(NUMBERED + number);
        keys.put(number, key);
        statements.add(
            set.bind().setInt("id", number).setString("name", name.text()).setString("fixed", key));
        next = Math.max(next, number + 1);
      });
      tags = tags.with(new TagList(names, keys));
    }

    @Override
    public void remove(int number) {
      tags = tags.without(number);
      statements.add(delete.bind().setInt("id", number));
    }
  }
}

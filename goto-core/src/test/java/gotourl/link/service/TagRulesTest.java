package gotourl.link.service;

import static gotourl.support.TagCounts.name;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.TagStore.Tag;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TagRulesTest {

  private final MapTable table = new MapTable();
  private final TagRules rules = new TagRules(table);

  @Test
  void internCreatesOnlyMissingTags() {
    rules.create(name("Shop"));
    assertThat(rules.intern(List.of(name("a"), name("SHOP"), name("z"))))
        .contains(List.of(2, 1, 3));
    assertThat(table.names.values()).extracting(TagName::text).containsExactly("Shop", "a", "z");
  }

  @Test
  void internCreatesAllTagsOrNone() {
    table.unlistedTags = TagStore.MAX_TAGS - 1;
    assertThat(rules.intern(List.of(name("a"), name("b")))).isEmpty();
    assertThat(table.names).isEmpty();
    assertThat(rules.create(name("a"))).isInstanceOf(TagStore.Known.class);
    assertThat(rules.create(name("b"))).isEqualTo(new TagStore.LimitReached());
    assertThat(rules.create(name("a"))).isInstanceOf(TagStore.Known.class);
  }

  @Test
  void noTagIsCreatedAfterTheLastNumber() {
    table.next = Integer.MAX_VALUE - 1;
    assertThat(rules.intern(List.of(name("a"), name("b"), name("c")))).isEmpty();
    assertThat(rules.intern(List.of(name("a")))).contains(List.of(Integer.MAX_VALUE - 1));
    assertThat(rules.create(name("b"))).isEqualTo(new TagStore.LimitReached());
  }

  @Test
  void aTagCanChangeItsOwnCaseButCannotTakeAnotherName() {
    rules.intern(List.of(name("news"), name("Shop")));
    assertThat(rules.rename(name("news"), name("SHOP"))).isInstanceOf(TagStore.NameTaken.class);
    assertThat(rules.rename(name("none"), name("x"))).isEqualTo(new TagStore.NoSuchTag());
    assertThat(rules.rename(name("news"), name("NEWS"))).isInstanceOf(TagStore.Known.class);
    assertThat(table.names.values()).extracting(TagName::text).containsExactly("NEWS", "Shop");
  }

  private static final class MapTable implements TagRules.Table {

    private final TreeMap<Integer, TagName> names = new TreeMap<>();
    private int unlistedTags;
    private int next = 1;

    @Override
    public Optional<Integer> number(TagName name) {
      return names.entrySet().stream()
          .filter(tag -> tag.getValue().equals(name))
          .map(Map.Entry::getKey)
          .findAny();
    }

    @Override
    public Tag tag(int number) {
      return new Tag(Optional.ofNullable(names.get(number)).orElseThrow(), 0);
    }

    @Override
    public int size() {
      return names.size() + unlistedTags;
    }

    @Override
    public int nextNumber() {
      return next;
    }

    @Override
    public void put(Map<Integer, TagName> changed) {
      names.putAll(changed);
      next = Math.max(next, names.lastKey() + 1);
    }

    @Override
    public void remove(int number) {
      names.remove(number);
    }
  }
}

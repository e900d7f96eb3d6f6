package gotourl.transfer.dryrun;

import static gotourl.concurrent.Blocking.await;
import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.ImportBaseline;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkCodec;
import gotourl.link.field.LinkField;
import gotourl.link.rule.Rules;
import gotourl.support.ForwardingStore;
import gotourl.support.MemoryStore;
import gotourl.support.RandomLinkContent;
import gotourl.support.SampleBases;
import gotourl.support.SampleValues;
import gotourl.transfer.model.TransferException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OverlayStoreTest {

  private static final List<String> CODES = List.of("a", "A", "b", "a-b", "A-b", "c");

  private final MemoryStore real = new MemoryStore();

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void itAnswersLikeAStoreThatGetsTheSameWritesAndLeavesTheRealOneAlone(boolean isLocal) {
    for (int seed = 0; seed < 30; seed++) {
      MemoryStore base = new MemoryStore();
      MemoryStore expected = new MemoryStore();
      Random random = new Random(seed);
      for (int i = 0; i < 6; i++) {
        write(random.nextLong(), base, expected);
      }
      List<Object> before = describe(base);
      try (var overlay =
          new OverlayStore(isLocal ? base : ForwardingStore.elsewhere(base), directory)) {
        for (int i = 0; i < 30; i++) {
          write(random.nextLong(), overlay, expected);
          assertThat(describe(overlay)).as("seed %d", seed).isEqualTo(describe(expected));
        }
      }
      assertThat(describe(base)).isEqualTo(before);
    }
  }

  /** Applies one random write to both stores, whose outcomes must be of the same kind. */
  private static void write(long seed, LinkStore one, LinkStore other) {
    assertThat(write(new Random(seed), one)).hasSameClassAs(write(new Random(seed), other));
  }

  private static Object write(Random random, LinkStore store) {
    LinkKey key = key(CODES.get(random.nextInt(CODES.size())));
    LinkContent content =
        RandomLinkContent.stored(random, "https://example.org/" + random.nextInt(9));
    // The code "c" is an alias, which "a" may list.
    if (key.code().equals("c")) {
      content = content.movedTo("a", true);
    } else if (key.code().equals("a") && random.nextBoolean()) {
      content = content.withMetadata(content.metadata().withAliases(List.of("c")));
    }
    return switch (random.nextInt(5)) {
      case 4 ->
          await(
              store.move(key("a"), 1 + random.nextInt(2), key, LinkContent.to("http://a/"), true));
      case 0 -> await(store.remove(key, random.nextInt(3)));
      case 1 -> await(store.replace(key, random.nextInt(3), content));
      default -> await(store.add(key, content));
    };
  }

  private static List<Object> describe(LinkStore store) {
    List<Object> all = new ArrayList<>(List.of(store.size(), store.nextNumber()));
    for (String code : CODES) {
      Optional<Link> found = await(store.find(key(code)));
      all.add(
          found.map(link ->
              List.of(
                  link.number(), link.version(), link.content(), link.lineage().deletedCodes())));
      all.add(found.flatMap(link -> await(store.find(link.number()))).map(Link::key));
      all.add(await(store.findSpellings(key(code))).stream().map(Link::key).sorted().toList());
    }
    return all;
  }

  @Test
  void linksAreFoundAfterTheyHaveLeftTheBufferAndTheIndexesHaveGrown() {
    try (var overlay = new OverlayStore(real, directory)) {
      List<Link> saved = new ArrayList<>();
      for (int i = 0; i < 15_000; i++) {
        saved.add(((Saved) await(overlay.add(key("K" + i), "https://example.org/" + i))).link());
      }

      for (int i = 0; i < saved.size(); i += 97) {
        assertThat(await(overlay.find(key("K" + i)))).contains(saved.get(i));
        assertThat(await(overlay.findSimilar(key("k" + i)))).contains(saved.get(i));
        assertThat(await(overlay.find(i))).contains(saved.get(i));
      }
    }
  }

  @Test
  void aTemporaryFileThatCannotBeWrittenIsReportedWithItsDirectory() {
    Path missing = directory.resolve("missing");
    String target = "https://example.org/" + "a".repeat(8_000);
    try (var overlay = new OverlayStore(real, missing)) {
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 100; i++) {
                  await(overlay.add(key("k" + i), target));
                }
              })
          .isInstanceOf(TransferException.class)
          .hasMessageStartingWith("the dry run cannot write its temporary file in " + missing);
    }
  }

  @Test
  void theLargestLinkFits() {
    String wide = "\uD83D\uDE00";
    LinkMetadata metadata =
        new LinkMetadata(
            wide.repeat(LinkMetadata.MAX_TITLE_LENGTH),
            wide.repeat(LinkMetadata.MAX_NOTE_LENGTH),
            Tags.of(
                IntStream.range(0, Tags.MAX_COUNT)
                    .mapToObj(i -> TagName.ofStored(i + wide.repeat(98)))
                    .toList()));
    int limitOfOtherFields = 32 << 10;
    Link link =
        new Link(
            1,
            1,
            key("a"),
            LinkContent.to("a".repeat(8_192)).withMetadata(metadata),
            Instant.EPOCH,
            Instant.EPOCH);

    assertThat(
            LinkCodec.write(link, ByteBuffer.allocate(LinkCodec.MAX_BYTES)).remaining()
                + 3 * Rules.MAX_CHARS
                + limitOfOtherFields)
        .isLessThan(LinkCodec.MAX_BYTES);
  }

  /** A new component of a link fails this test until it has a value here, and is encoded. */
  @Test
  void everyPartOfALinkSurvivesItsEncoding() throws Exception {
    LinkContent content = LinkContent.to("https://example.org/").withAuthor(7);
    for (LinkField field : LinkField.SIMPLE) {
      content = field.restore(content, SampleValues.of(field));
    }
    LinkSettings settings =
        content.settings().withTrashed(true).withIsUndone(true).withMovedTo(Optional.of("new"));
    for (Random random = new Random(1);
        settings.password().isEmpty() || settings.rules().isEmpty(); ) {
      LinkSettings other = RandomLinkContent.of(random, "https://example.org/").settings();
      settings = settings.withPassword(other.password()).withRules(other.rules());
    }
    LinkMetadata metadata =
        content
            .metadata()
            .withTitleFrom(content.target(), "Fetched", 2)
            .withTags(Tags.of(List.of(TagName.ofStored("Sale"))))
            .withPreviousCodes(List.of("old"))
            .withApplyBase(SampleBases.listed(1))
            .withBaseline(ImportBaseline.read(ByteBuffer.wrap(new byte[] {1, 2})));
    assertDiffersInEveryComponent(settings, LinkSettings.NONE);
    assertDiffersInEveryComponent(metadata, LinkMetadata.EMPTY);
    Link link =
        new Link(
                5,
                3,
                key("café"),
                content.withSettings(settings).withMetadata(metadata),
                Instant.ofEpochMilli(1),
                Instant.ofEpochMilli(2))
            .withLineage(new Lineage(1, List.of(2L), List.of()));

    assertThat(LinkCodec.read(LinkCodec.write(link, ByteBuffer.allocate(LinkCodec.MAX_BYTES))))
        .isEqualTo(link);
  }

  private static void assertDiffersInEveryComponent(Record value, Record defaults)
      throws Exception {
    for (var component : value.getClass().getRecordComponents()) {
      assertThat(component.getAccessor().invoke(value))
          .as(component.getName())
          .isNotEqualTo(component.getAccessor().invoke(defaults));
    }
  }
}

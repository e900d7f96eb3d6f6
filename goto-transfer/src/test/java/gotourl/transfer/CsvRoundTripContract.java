package gotourl.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Domains;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.field.LinkField;
import gotourl.support.RandomLinkContent;
import gotourl.support.Seed;
import gotourl.support.TagCounts;
import gotourl.transfer.RoundTrips.Sheet;
import gotourl.transfer.model.FieldValues;
import gotourl.transfer.model.FormulaGuard;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports random links as CSV, edits the file, imports it and undoes that, on any store. */
public abstract class CsvRoundTripContract {
  private static final List<LinkField> EDITABLE =
      LinkField.ALL.stream()
          .filter(field ->
              field.isSimple()
                  ? field.access().allowsEdit() && field != LinkField.ALIASES
                  : field == LinkField.LONG_URL || field == LinkField.TAGS)
          .toList();

  /** Without these, a row does not say which link it is, its target and its base. */
  private static final Set<String> NEEDED = Set.of("shortUrl", "longUrl", "exportedAs");

  private static final List<String> CODES = List.of("docs", "007", "1e5", "-x", "a/b", "grüße");

  /** Returns an empty store. */
  protected abstract LinkStore store() throws Exception;

  @Test
  void anImportChangesExactlyTheEditedCellsAndItsUndoRestoresThem(@TempDir Path jobs)
      throws Exception {
    Random random = new Random(Seed.next("CsvRoundTrip"));
    LinkStore store = store();
    RoundTrips server = new RoundTrips(store, jobs);
    var created = store.domains().create("shop.example", false, Fallbacks.NONE, DomainOptions.NONE);
    DomainKey shop = ((Domains.Saved) created.toCompletableFuture().join()).domain().domain();
    List<LinkKey> keys = new ArrayList<>();
    for (DomainKey domain : List.of(store.domain(), shop)) {
      for (String code : CODES) {
        keys.add(LinkKey.ofStored(domain, code));
        server.create(keys.getLast(), content(random));
        server.click(keys.getLast(), random.nextInt(4));
      }
    }
    for (int round = Seed.rounds(8, 500); round > 0; round--) {
      editAndUndo(server, keys, random);
    }
  }

  private static void editAndUndo(RoundTrips server, List<LinkKey> keys, Random random)
      throws Exception {
    Map<LinkKey, LinkContent> before = contents(server, keys);
    List<Long> visits = keys.stream().map(server::visits).toList();
    Sheet sheet = server.sheet();
    assertThat(server.replace(sheet)).containsOnly("same");

    double droppedShare = random.nextBoolean() ? 0 : random.nextDouble();
    for (String column : List.copyOf(sheet.rows().getFirst().keySet())) {
      if (!NEEDED.contains(column) && random.nextDouble() < droppedShare) {
        sheet.drop(column);
      }
    }
    Map<LinkKey, LinkContent> expected = new HashMap<>();
    for (int i = 0; i < keys.size(); i++) {
      LinkContent link = server.link(keys.get(i)).content().withoutAuthor();
      expected.put(keys.get(i), edit(sheet.rows().get(i), link, random));
    }

    assertThat(server.replace(sheet)).noneMatch(it -> it.startsWith("refused"));
    assertContents(server, expected);
    assertThat(keys.stream().map(server::visits)).isEqualTo(visits);

    server.undo(server.lastJob());
    assertContents(server, before);
  }

  /** Changes some cells of a row, and returns the content that its link must then have. */
  private static LinkContent edit(Map<String, String> row, LinkContent link, Random random) {
    LinkContent other = content(random);
    LinkContent edited = link;
    for (LinkField field : EDITABLE) {
      if (row.containsKey(field.label()) && random.nextInt(6) == 0) {
        String text = FieldValues.text(field, field.get(other));
        row.put(field.label(), FormulaGuard.on(text));
        edited = field.restore(edited, field.get(other));
      }
    }
    return edited;
  }

  /** Returns content that the API would accept, and in which any two dates are in order. */
  private static LinkContent content(Random random) {
    LinkContent content = RandomLinkContent.of(random, "https://example.org/" + random.nextInt(99));
    LinkSettings settings = content.settings();
    settings =
        settings
            .withTrashed(false)
            .withValidSince(settings.validSince().map(time -> in(2020, time)))
            .withValidUntil(settings.validUntil().map(time -> in(2021 + random.nextInt(30), time)));
    LinkContent valid =
        content
            .withSettings(settings)
            .withMetadata(
                content
                    .metadata()
                    .withTitle(content.metadata().title().replace('\n', ' ').strip())
                    .withImportedVisits(random.nextInt(3))
                    .withArchived(random.nextBoolean()));
    for (LinkField field : List.of(LinkField.NOTE, LinkField.OG_TITLE, LinkField.OG_DESCRIPTION)) {
      valid = field.restore(valid, FieldValues.text(field, field.get(valid)).strip());
    }
    List<String> tags = List.of("Sale", "2027", "a b").subList(0, random.nextInt(4));
    return valid.withMetadata(
        valid.metadata().withTags(TagCounts.tags(tags.toArray(String[]::new))));
  }

  private static Instant in(int year, Instant time) {
    return Instant.parse(year + "-01-01T00:00:00Z")
        .plusMillis(time.toEpochMilli() % 20_000_000_000L);
  }

  private static void assertContents(RoundTrips server, Map<LinkKey, LinkContent> expected) {
    expected.forEach((key, content) -> {
      LinkContent actual = server.link(key).content().withoutAuthor();
      assertThat(actual)
          .withFailMessage(FieldChanges.outcome(key.code(), content, actual).message())
          .isEqualTo(content);
    });
  }

  private static Map<LinkKey, LinkContent> contents(RoundTrips server, List<LinkKey> keys) {
    Map<LinkKey, LinkContent> contents = new LinkedHashMap<>();
    keys.forEach(key -> contents.put(key, server.link(key).content().withoutAuthor()));
    return contents;
  }
}

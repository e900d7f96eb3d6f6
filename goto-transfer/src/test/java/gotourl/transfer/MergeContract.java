package gotourl.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkWithCodes;
import gotourl.link.PasswordHash;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.service.LinkWriter;
import gotourl.support.Seed;
import gotourl.support.TagCounts;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.RoundTrips.Sheet;
import gotourl.transfer.model.FieldValues;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Lets one person edit a sheet or an old service while another one edits the links, and compares
 * each import with the rule of the merge. Each field has only a few values, so that the two often
 * make the same change, or take one back.
 */
public abstract class MergeContract {
  private static final int LINKS = 5;

  private static final Map<LinkField, List<String>> VALUES =
      new EnumMap<>(
          Map.of(
              LinkField.LONG_URL, List.of("http://a/", "http://b/", "http://c/"),
              LinkField.TITLE, List.of("", "Spring", "Summer"),
              LinkField.TAGS, List.of("", "007", "a,b"),
              LinkField.ENABLED, List.of("true", "false"),
              LinkField.VALID_UNTIL,
                  List.of("", "2020-01-31T12:00:30.500Z", "2040-06-30T08:00:00.000Z"),
              LinkField.MAX_VISITS, List.of("", "1", "1000"),
              LinkField.PRIVATE, List.of("false", "true"),
              LinkField.PASSWORD, List.of("false", "true")));

  /** What a spreadsheet makes of an exported cell. */
  private static final Map<String, String> RESPELLED =
      Map.of(
          "007", "7",
          "true", "WAHR",
          "false", "FALSCH",
          "1000", "1.000",
          "2020-01-31T12:00:30.500Z", "31.01.2020 12:00",
          "2040-06-30T08:00:00.000Z", "30.06.2040 08:00");

  private static final PasswordHash PASSWORD =
      new PasswordHash("pbkdf2-sha256$1$" + "a".repeat(22) + "$" + "b".repeat(43));

  /** One link in the model, and its row in the file. */
  private static final class Entry {
    private final String code;
    private final Map<LinkField, String> link = new EnumMap<>(LinkField.class);
    private final Map<LinkField, String> base = new EnumMap<>(LinkField.class);
    private final Map<LinkField, String> file = new EnumMap<>(LinkField.class);
    private Map<String, String> row = new LinkedHashMap<>();
    private boolean isTrashed;
    private boolean isPurged;

    Entry(String code) {
      this.code = code;
    }
  }

  private final Random random = new Random(Seed.next("Merge"));

  /** The edits that happen after an import has planned its write to a link, by that link's key. */
  private final Map<LinkKey, Runnable> races = new ConcurrentHashMap<>();

  @SuppressWarnings("NullAway.Init") // The test sets it first.
  private LinkStore store;

  @SuppressWarnings("NullAway.Init") // The test sets it first.
  private RoundTrips server;

  private OnConflict mode = OnConflict.REPLACE;

  /** Returns an empty store. */
  protected abstract LinkStore store() throws Exception;

  @ParameterizedTest
  @EnumSource(names = {"REPLACE", "UPDATE"})
  void aFileChangesOnlyWhatItsAuthorHasChanged(OnConflict mode, @TempDir Path jobs)
      throws Exception {
    this.mode = mode;
    store = store();
    server = new RoundTrips(racing(), jobs);
    for (int round = Seed.rounds(8, 400); round > 0; round--) {
      List<Entry> entries = new ArrayList<>();
      for (int i = 0; i < LINKS; i++) {
        entries.add(new Entry("link" + round + "x" + i));
      }
      begin(entries);
      for (int pass = 0; pass < 3; pass++) {
        entries.forEach(this::editFile);
        entries.forEach(this::editLink);
        importAndCheck(entries);
      }
      entries.forEach(entry -> current(entry).ifPresent(link -> server.purge(link.key().code())));
    }
  }

  private LinkStore racing() {
    return (LinkStore)
        Proxy.newProxyInstance(
            LinkStore.class.getClassLoader(),
            new Class<?>[] {LinkStore.class},
            (_, method, arguments) -> {
              if (method.getName().equals("replace")) {
                Optional.ofNullable(races.remove((LinkKey) arguments[0])).ifPresent(Runnable::run);
              }
              return method.invoke(store, arguments);
            });
  }

  private boolean isSheet() {
    return mode == OnConflict.REPLACE;
  }

  /** Creates the links, and the file that has their values. */
  private void begin(List<Entry> entries) throws Exception {
    for (Entry entry : entries) {
      LinkContent content = LinkContent.to("");
      entry.row.put("code", entry.code);
      for (LinkField field : VALUES.keySet()) {
        boolean isInFile = isSheet() || field != LinkField.PASSWORD;
        String value = isInFile ? pick(Objects.requireNonNull(VALUES.get(field))) : "false";
        List.of(entry.link, entry.base, entry.file).forEach(values -> values.put(field, value));
        content = field.restore(content, parse(field, value));
        if (isInFile) {
          entry.row.put(column(field), value);
        }
      }
      if (isSheet()) {
        server.create(entry.code, content);
      }
    }
    if (isSheet()) {
      Sheet sheet = server.sheet();
      entries.forEach(entry -> entry.row = sheet.row(entry.code));
    } else {
      server.load(OnConflict.KEEP, file(entries));
    }
  }

  private void editFile(Entry entry) {
    for (LinkField field : VALUES.keySet()) {
      if (random.nextInt(6) == 0 && (isSheet() || field != LinkField.PASSWORD)) {
        // A file cannot add a password.
        boolean reverts = random.nextInt(3) == 0;
        String value =
            reverts
                ? entry.base.get(field)
                : field == LinkField.PASSWORD
                    ? "false"
                    : pick(Objects.requireNonNull(VALUES.get(field)));
        entry.file.put(field, value);
        entry.row.put(column(field), value);
      } else if (isSheet()
          && random.nextInt(4) == 0
          && Objects.equals(entry.file.get(field), entry.base.get(field))) {
        entry.row.compute(column(field), (_, cell) -> RESPELLED.getOrDefault(cell, cell));
      }
    }
  }

  private void editLink(Entry entry) {
    Link link = current(entry).orElse(null);
    if (link == null) {
      return;
    }
    switch (random.nextInt(25)) {
      case 0 -> {
        server.purge(link.key().code());
        entry.isPurged = true;
      }
      case 1 -> {
        entry.isTrashed = !entry.isTrashed;
        save(entry, LinkField.STATE, entry.isTrashed);
      }
      case 2, 3 -> server.rename(link.key().code(), link.key().code() + "r", true);
      case 4, 5, 6, 7 -> races.put(link.key(), edit(entry));
      default -> {
        for (int edits = random.nextInt(3); edits > 0; edits--) {
          edit(entry).run();
        }
      }
    }
  }

  private Runnable edit(Entry entry) {
    LinkField field = pick(List.copyOf(VALUES.keySet()));
    String value = pick(Objects.requireNonNull(VALUES.get(field)));
    return () -> {
      save(entry, field, parse(field, value));
      entry.link.put(field, value);
    };
  }

  private void save(Entry entry, LinkField field, @Nullable Object value) {
    Link link = current(entry).orElseThrow();
    LinkContent content = field.restore(link.content(), value).withAuthor(1);
    assertThat(new LinkWriter(store, store).replace(link, content))
        .isInstanceOf(LinkStore.Saved.class);
  }

  private void importAndCheck(List<Entry> entries) throws Exception {
    boolean isUndisturbed = races.isEmpty();
    if (isUndisturbed && random.nextInt(3) == 0) {
      // An interrupted import has saved only the first rows.
      server.load(mode, file(entries.subList(0, 1 + random.nextInt(LINKS))));
    }
    List<String> report =
        isUndisturbed ? server.load(mode, file(entries)) : server.run(mode, file(entries));
    races.clear();
    entries.forEach(entry -> check(entry, report));

    List<Optional<Link>> links = entries.stream().map(this::current).toList();
    server.run(mode, file(entries));
    assertThat(entries.stream().map(this::current)).as("a repeated import").isEqualTo(links);
  }

  private void check(Entry entry, List<String> report) {
    Link link = current(entry).orElse(null);
    assertThat(link == null).as("whether %s is gone", entry.code).isEqualTo(entry.isPurged);
    if (link == null) {
      return;
    }
    assertThat(link.settings().trashed()).isEqualTo(entry.isTrashed);
    for (LinkField field : VALUES.keySet()) {
      String base = entry.base.get(field);
      String file = Objects.requireNonNull(entry.file.get(field));
      String before = Objects.requireNonNull(entry.link.get(field));
      String expected = before.equals(base) ? file : before;
      String what =
          "%s of %s, with the base %s and %s".formatted(field, entry.code, base, entry.row);
      assertThat(text(field, link.content())).as(what).isEqualTo(expected);
      entry.link.put(field, expected);
      if (!expected.equals(file) && (isSheet() || !file.equals(base))) {
        assertThat(report)
            .as("the report on %s", what)
            .anyMatch(line ->
                line.matches(
                        "(kept-value|edit-conflict|update-conflict) \\[" + entry.code + "r*, .*")
                    && line.contains(", " + column(field)));
      } else if (!isSheet()) {
        entry.base.put(field, file);
      }
    }
  }

  private static String file(List<Entry> entries) throws Exception {
    return new Sheet(entries.stream().map(entry -> entry.row).toList()).text();
  }

  private Optional<Link> current(Entry entry) {
    return server
        .find(entry.code)
        .map(record -> LinkWithCodes.linkOf(record, key -> server.find(key.code())));
  }

  private static String column(LinkField field) {
    return field == LinkField.PASSWORD ? "hasPassword" : field.label();
  }

  private static String text(LinkField field, LinkContent content) {
    return field == LinkField.PASSWORD
        ? String.valueOf(content.settings().password().isPresent())
        : FieldValues.text(field, field.get(content));
  }

  private static @Nullable Object parse(LinkField field, String text) {
    return text.isEmpty()
        ? null
        : switch (field) {
          case TAGS -> TagCounts.tags(text.split(","));
          case ENABLED, PRIVATE -> Boolean.valueOf(text);
          case VALID_UNTIL -> Instant.parse(text);
          case MAX_VISITS -> Long.valueOf(text);
          case PASSWORD -> text.equals("true") ? PASSWORD : null;
          default -> text;
        };
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}

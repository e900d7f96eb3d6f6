package gotourl.sequence;

import gotourl.sequence.CodeOperations.ChangeCode;
import gotourl.sequence.CodeOperations.MakePrivate;
import gotourl.sequence.CodeOperations.SetEnabled;
import gotourl.sequence.CodeOperations.ToggleAlias;
import gotourl.sequence.JobOperations.Export;
import gotourl.sequence.JobOperations.ImportExport;
import gotourl.sequence.JobOperations.ImportRows;
import gotourl.sequence.JobOperations.ImportSheet;
import gotourl.sequence.JobOperations.ReplaceHost;
import gotourl.sequence.JobOperations.RestoreFromBackup;
import gotourl.sequence.JobOperations.Row;
import gotourl.sequence.JobOperations.Undo;
import gotourl.sequence.LinkOperations.Click;
import gotourl.sequence.LinkOperations.Create;
import gotourl.sequence.LinkOperations.CreateAsLimitedUser;
import gotourl.sequence.LinkOperations.Edit;
import gotourl.sequence.LinkOperations.Release;
import gotourl.sequence.LinkOperations.RestoreVersion;
import gotourl.sequence.LinkOperations.SetExternalId;
import gotourl.sequence.LinkOperations.SetTrashed;
import gotourl.sequence.LinkOperations.Share;
import gotourl.sequence.ModelImport.OnConflict;
import gotourl.sequence.ServerOperations.BackUp;
import gotourl.sequence.ServerOperations.DeleteTag;
import gotourl.sequence.ServerOperations.RenameTag;
import gotourl.sequence.ServerOperations.Restart;
import gotourl.sequence.ServerOperations.RestoreEverything;
import gotourl.sequence.ServerOperations.SetDomainOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Turns a seed into a sequence of operations. The generator applies each operation to its own
 * model, so that it can prefer the codes that are in use. Targets and titles are numbered, so that
 * no two are equal.
 */
final class Generator {
  /**
   * There are few codes, so that operations often collide. Some differ only in case, and some only
   * in separators.
   */
  private static final List<String> CODES =
      List.of("menu", "Menu", "meun", "lunch", "card", "docs", "Docs", "a-b", "a_b", "ab");

  static final List<Url> URLS =
      Stream.of(Domain.values())
          .flatMap(domain -> CODES.stream().map(code -> new Url(domain, code)))
          .toList();

  static final List<String> TARGET_HOSTS = List.of("old.example", "new.example");

  /** External IDs are case-sensitive, even in a domain whose codes are not. */
  static final List<String> EXTERNAL_IDS = List.of("order:1", "Order:1");

  private static final List<String> TAGS = List.of("red", "green", "blue");
  private static final int STEPS = 25;

  private final SplittableRandom random;
  private final Model model = new Model();

  /**
   * The functions that generate each kind of operation. A function with weight n appears n times,
   * so that a random pick chooses it n times as often.
   */
  private final List<Supplier<Operation>> choices = new ArrayList<>();

  /** The rows of the latest spreadsheet, which is the source of later updates. */
  private List<Row> sheet = List.of();

  /**
   * Whether links get external IDs, as they do for every third seed. The model does not know how an
   * import merges IDs, so these sequences import neither exports nor single links from a backup.
   */
  private final boolean usesExternalIds;

  private int counter;

  private Generator(long seed, Engine engine) {
    random = new SplittableRandom(seed);
    usesExternalIds = seed % 3 == 0;
    add(6, this::create);
    if (usesExternalIds) {
      choices.addAll(Collections.nCopies(15, this::setExternalId));
    }
    add(5, () -> new CreateAsLimitedUser(usedUrl().code(), target()));
    add(8, () -> new Edit(usedUrl(), change()));
    add(2, () -> new MakePrivate(usedUrl()));
    add(2, () -> new SetEnabled(usedUrl(), random.nextBoolean()));
    add(8, this::rename);
    add(5, () -> new ChangeCode(currentUrl(), chance(3) ? usedUrl() : anyUrl(), !chance(6)));
    add(5, () -> new ToggleAlias(usedUrl(), chance(3) ? usedUrl().code() : code()));
    add(3, () -> new SetTrashed(usedUrl(), true));
    add(3, () -> new SetTrashed(usedUrl(), false));
    add(5, () -> new Release(usedUrl(), chance(3)));
    add(4, () -> new RestoreVersion(usedUrl(), random.nextInt(1, 6)));
    add(10, () -> new Click(chance(4) ? anyUrl() : usedUrl()));
    add(3, () -> new Share(usedUrl()));
    add(1, () -> new RenameTag(pick(TAGS), pick(TAGS)));
    add(1, () -> new DeleteTag(pick(TAGS)));
    add(4, this::setDomainOption);
    add(2, this::replaceHost);
    if (!usesExternalIds) {
      add(10, this::exportOrImport);
      add(8, this::editExport);
    }
    add(5, this::importRows);
    add(8, this::updateRows);
    add(5, () -> new Undo(chance(4) ? random.nextInt(3) : 0));
    add(1, Restart::new);
    if (!engine.isCluster()) {
      add(5, this::backUpOrRestore);
    }
  }

  static List<Operation> sequence(long seed, Engine engine) {
    return Stream.generate(new Generator(seed, engine)::next).limit(STEPS).toList();
  }

  /**
   * Adds a kind of operation to the choices, or randomly leaves it out. Each seed thus uses only
   * some kinds, which are then combined with each other more often.
   */
  private void add(int weight, Supplier<Operation> choice) {
    if (choices.isEmpty() || !chance(3)) {
      choices.addAll(Collections.nCopies(weight, choice));
    }
  }

  /**
   * Returns the next operation. Most operations that the server would refuse are discarded and
   * generated again.
   */
  private Operation next() {
    while (true) {
      Operation operation = model.links.isEmpty() ? create() : pick(choices).get();
      boolean isImport = operation instanceof ImportRows || operation instanceof ImportExport;
      // An import that stops at a conflict counts as refused. It must be kept anyway, because it
      // has already changed the model.
      if (operation.apply(model)
          || isImport
          || operation instanceof CreateAsLimitedUser
          || operation instanceof SetExternalId
          || chance(6)) {
        return operation;
      }
    }
  }

  private Operation create() {
    return new Create(anyUrl(), target(), some(2, this::initialValue), some(2, this::code));
  }

  private Change initialValue() {
    return usesExternalIds && chance(2) ? Change.externalId(pick(EXTERNAL_IDS)) : change();
  }

  private Operation setExternalId() {
    return new SetExternalId(usedUrl(), chance(4) ? "" : pick(EXTERNAL_IDS));
  }

  private Operation rename() {
    Url url = currentUrl();
    return new ChangeCode(url, url.withCode(chance(2) ? usedUrl().code() : code()), !chance(6));
  }

  private Operation setDomainOption() {
    Domain domain = pick(Domain.values());
    Domain.Option option = pick(Domain.Option.values());
    return new SetDomainOption(domain, option, !model.has(domain, option));
  }

  private Operation replaceHost() {
    List<String> hosts = chance(2) ? TARGET_HOSTS : TARGET_HOSTS.reversed();
    return new ReplaceHost(hosts.getFirst(), hosts.getLast());
  }

  private Operation exportOrImport() {
    ExportFile format = pick(ExportFile.values());
    return !model.exports.containsKey(format) || chance(5)
        ? new Export(format)
        : new ImportExport(format, onConflict());
  }

  /** Edits some cells of the latest CSV export, and imports it. */
  private Operation editExport() {
    Model export = model.exports.get(ExportFile.CSV);
    return export == null || export.inCsv().isEmpty() || chance(6)
        ? new Export(ExportFile.CSV)
        : new ImportSheet(some(4, () -> sheetEdit(pick(export.inCsv()).url)));
  }

  private SheetEdit sheetEdit(Url url) {
    return switch (random.nextInt(5)) {
      case 0 -> SheetEdit.of(url, Change.target(target()));
      case 1 -> SheetEdit.of(url, Change.title(chance(3) ? "" : title()));
      case 2 -> SheetEdit.of(url, Change.tags(some(2, () -> pick(TAGS))));
      case 3 -> SheetEdit.of(url, Change.enabled(random.nextBoolean()));
      default ->
          SheetEdit.addingAlias(
              url,
              pick(CODES.stream().filter(code -> !code.equalsIgnoreCase(url.code())).toList()));
    };
  }

  private Operation backUpOrRestore() {
    if (model.backup == null || chance(5)) {
      return new BackUp();
    }
    return usesExternalIds || chance(4)
        ? new RestoreEverything()
        : new RestoreFromBackup(usedUrl());
  }

  private Operation importRows() {
    sheet = Stream.generate(this::row).limit(random.nextInt(1, 4)).toList();
    return new ImportRows(sheet, onConflict());
  }

  /** Edits the latest spreadsheet and imports it again, or edits one of its links in Goto. */
  private Operation updateRows() {
    if (sheet.isEmpty()) {
      return importRows();
    }
    if (chance(3)) {
      return new Edit(pick(sheet).url(), change());
    }
    sheet = sheet.stream().map(this::edited).toList();
    return new ImportRows(sheet, OnConflict.UPDATE);
  }

  /** Gives some cells of a row new values, which can be those that its link has in Goto. */
  private Row edited(Row row) {
    Row other = row(row.url());
    return new Row(
        row.url(),
        (chance(2) ? other : row).target(),
        (chance(3) ? other : row).title(),
        (chance(3) ? other : row).tags(),
        (chance(3) ? other : row).aliases());
  }

  private Row row() {
    return row(chance(2) ? usedUrl() : anyUrl());
  }

  private Row row(Url url) {
    String target =
        model
            .find(url)
            .filter(_ -> chance(4))
            .map(link -> link.content().target())
            .orElse(target());
    List<String> aliases =
        some(1, this::code).stream().filter(code -> !code.equalsIgnoreCase(url.code())).toList();
    return new Row(url, target, chance(2) ? "" : title(), some(1, () -> pick(TAGS)), aliases);
  }

  private OnConflict onConflict() {
    return pick(
        chance(2) ? List.of(OnConflict.REPLACE, OnConflict.UPDATE) : List.of(OnConflict.values()));
  }

  private Change change() {
    return switch (random.nextInt(7)) {
      case 0 -> Change.target(target());
      case 1 -> Change.title(title());
      case 2 -> Change.tags(some(2, () -> pick(TAGS)));
      case 3 -> Change.privacy(chance(3));
      case 4 -> Change.maxVisits(random.nextInt(4));
      case 5 -> Change.archived(!chance(3));
      default -> Change.variant(chance(4) ? "" : target());
    };
  }

  private String target() {
    return "https://" + pick(TARGET_HOSTS) + "/" + ++counter;
  }

  private String title() {
    return "Title " + ++counter;
  }

  private String code() {
    return pick(CODES);
  }

  private Url anyUrl() {
    return new Url(chance(3) ? Domain.DEFAULT : pick(Domain.values()), code());
  }

  /** Returns a random short URL that is in use, or occasionally a URL that may be free. */
  private Url usedUrl() {
    List<Url> used = model.urls().toList();
    return used.isEmpty() || chance(12) ? anyUrl() : pick(used);
  }

  /**
   * Returns the current short URL of a random link, or occasionally any result of {@code usedUrl}.
   */
  private Url currentUrl() {
    return chance(6) ? usedUrl() : model.current(usedUrl());
  }

  private <T> List<T> some(int atMost, Supplier<T> item) {
    return Stream.generate(item).limit(random.nextInt(atMost + 1)).distinct().toList();
  }

  private <T> T pick(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  private <T> T pick(T[] items) {
    return pick(List.of(items));
  }

  /** Returns true with a probability of 1 in {@code oneIn}. */
  private boolean chance(int oneIn) {
    return random.nextInt(oneIn) == 0;
  }
}

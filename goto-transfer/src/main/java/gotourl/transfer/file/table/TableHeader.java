package gotourl.transfer.file.table;

import gotourl.text.Whitespace;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.model.DateOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The layout of a table of links, as detected by {@link HeaderFinder}.
 *
 * @param indexes the cell index of each column
 * @param names all column names, or an empty list if the table has no header
 * @param rows the number of rows before the first link
 * @param isOurs whether Goto's CSV export wrote the file
 */
public record TableHeader(
    Map<TableColumn, Integer> indexes, List<String> names, int rows, boolean isOurs) {

  /**
   * Each of these sets identifies a Goto export beside its targets and codes, even after a
   * spreadsheet's user has removed the other columns. Other products may have similar names.
   */
  private static final List<Set<String>> OURS =
      List.of(
          Set.of("movedTo"),
          Set.of("version", "changedAt"),
          Set.of("enabled", "state"),
          Set.of("shortCode", "shortUrl", "note", "enabled"));

  /** The normalized names that no other product has in any spelling. */
  private static final Set<String> ONLY_OURS = Set.of("visitscounted", "formercodes", "exportedas");

  private static final Set<TableColumn> CODES =
      Set.of(TableColumn.CODE, TableColumn.SHORT_URL, TableColumn.CUSTOM_URL);

  /** Names for the target column. They mean the short URL if another column holds the target. */
  private static final Set<String> URLS = Set.of("url", "urls", "uri");

  /** Names for the short URL column. They mean the target if another column holds the code. */
  private static final Set<String> LINKS = Set.of("link", "links", "hyperlink");

  /** Names for the code column. They mean the target if another column holds the code. */
  private static final Set<String> ADDRESSES = Set.of("address", "adresse");

  /** Names for the target column that other tables use for a status or a flag. */
  private static final List<String> DESTINATIONS = List.of("dest", "redirect");

  /** Names for a column that may hold a status or a match type. */
  private static final Set<String> KINDS = Set.of("type", "kind", "format", "match", "mode");

  /** If one of these columns is present, "source" means a traffic source, not the code. */
  private static final Set<String> CAMPAIGNS = Set.of("medium", "campaign", "utmmedium");

  /** Columns that identify a Bitly export, whose dates have the month first. */
  private static final List<String> BITLY =
      List.of("engagements", "clicksforalltime", "custombitlink");

  /** Fields that identify Dub's API, whose "description" belongs to the social preview. */
  private static final List<String> DUB = List.of("key", "shortlink", "proxy");

  /** The current and the earlier header that Shlink's web client exports. */
  private static final List<List<String>> SHLINK =
      List.of(
          List.of(
              "createdAt", "domain", "shortCode", "shortUrl", "longUrl", "title", "tags", "visits"),
          List.of("createdAt", "shortUrl", "longUrl", "title", "tags", "visits"));

  /** Interprets a row as a header. The result may lack required columns. */
  public static TableHeader of(List<String> cells, int rows) {
    return of(cells, rows, Set.of(), isOurs(cells));
  }

  /** Returns whether Goto's export wrote this header. Its base counts whatever was renamed. */
  static boolean isOurs(List<String> cells) {
    List<String> names = cells.stream().map(Whitespace::trim).toList();
    List<String> plain = names.stream().map(ColumnName::normalize).toList();
    return plain.contains("exportedas")
        || (plain.contains("longurl")
            && (plain.contains("shortcode") || plain.contains("shorturl"))
            && (plain.stream().anyMatch(ONLY_OURS::contains)
                || OURS.stream().anyMatch(names::containsAll)));
  }

  /** Interprets the cells that remain after the user has mapped some columns. */
  static TableHeader of(List<String> cells, int rows, Set<TableColumn> mapped, boolean isOurs) {
    List<String> names = cells.stream().map(Whitespace::trim).toList();
    List<String> plain = names.stream().map(ColumnName::normalize).toList();
    int newest = plain.stream().mapToInt(TableColumn::generation).reduce(1, Math::max);
    // Generation 0 would take "link" for the target. ColumnCheck does so if "value" has no URLs.
    int generation = isKeyValue(plain) && hasLink(plain) ? 1 : 0;
    Map<TableColumn, Integer> indexes = indexes(plain, generation, isOurs, mapped);
    while (generation < newest && !isComplete(indexes, mapped)) {
      indexes = indexes(plain, ++generation, isOurs, mapped);
    }
    return new TableHeader(indexes, names, rows, isOurs);
  }

  /** Returns whether the table has the columns of Workers KV, which generation 1 added. */
  private static boolean isKeyValue(List<String> names) {
    return names.contains("key") && names.contains("value");
  }

  private static boolean hasLink(List<String> names) {
    return names.stream().anyMatch(each -> LINKS.contains(each) || ADDRESSES.contains(each));
  }

  private static boolean isComplete(Map<TableColumn, Integer> indexes, Set<TableColumn> mapped) {
    return (hasCodes(indexes) || CODES.stream().anyMatch(mapped::contains))
        && (indexes.containsKey(TableColumn.TARGET) || mapped.contains(TableColumn.TARGET));
  }

  /** Finds the columns by their names of up to this {@link TableColumn#generation}. */
  private static Map<TableColumn, Integer> indexes(
      List<String> names, int generation, boolean isOurs, Set<TableColumn> mapped) {
    Map<TableColumn, Integer> indexes = new TreeMap<>();
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      TableColumn column = TableColumn.named(name, isOurs).orElse(null);
      if (column != null && TableColumn.generation(name) <= generation) {
        indexes.merge(
            column,
            i,
            (held, other) -> column.rank(name) < column.rank(names.get(held)) ? other : held);
      }
    }
    if (!isOurs) {
      resolveAmbiguousNames(indexes, names, generation, mapped);
    }
    return indexes;
  }

  /** Resolves names whose meaning depends on the other columns. */
  private static void resolveAmbiguousNames(
      Map<TableColumn, Integer> indexes,
      List<String> names,
      int generation,
      Set<TableColumn> mapped) {
    if (indexes.containsKey(TableColumn.REGEX) && names.contains("source")) {
      // In exports of the WordPress plugin Redirection, the "code" column is the HTTP status.
      indexes.put(TableColumn.CODE, names.indexOf("source"));
      if (names.contains("code")) {
        indexes.put(TableColumn.STATUS_CODE, names.indexOf("code"));
      }
    }
    if (names.containsAll(DUB)) {
      indexes.remove(TableColumn.NOTE, names.indexOf("description"));
      if (names.contains("comments")) {
        indexes.putIfAbsent(TableColumn.NOTE, names.indexOf("comments"));
      }
    }
    resolveDestination(indexes, names, mapped);
    if (generation > 0 && isKeyValue(names) && !mapped.contains(TableColumn.TARGET)) {
      indexes.putIfAbsent(TableColumn.TARGET, names.indexOf("value"));
    }
    for (int i = 0; i < names.size(); i++) {
      if (URLS.contains(names.get(i))) {
        if (indexes.getOrDefault(TableColumn.TARGET, i) != i && !hasCodes(indexes)) {
          indexes.put(TableColumn.SHORT_URL, i);
        }
      }
    }
    for (int i = 0; i < names.size(); i++) {
      boolean isLink = LINKS.contains(names.get(i));
      if (isLink || ADDRESSES.contains(names.get(i))) {
        if (indexes.containsKey(TableColumn.TARGET)) {
          indexes.putIfAbsent(isLink ? TableColumn.SHORT_URL : TableColumn.CODE, i);
        } else if (hasCodes(indexes)) {
          indexes.put(TableColumn.TARGET, i);
        }
      }
    }
    Integer code = indexes.get(TableColumn.CODE);
    boolean hasCampaignColumns = names.stream().anyMatch(CAMPAIGNS::contains);
    if (code != null
        && (hasShortUrls(indexes) || hasCampaignColumns)
        && TableColumn.isAmbiguousCodeName(names.get(code))) {
      indexes.remove(TableColumn.CODE);
    }
  }

  /** Makes "dest" or "redirect" the target, unless other columns give both code and target. */
  private static void resolveDestination(
      Map<TableColumn, Integer> indexes, List<String> names, Set<TableColumn> mapped) {
    Optional<String> name = DESTINATIONS.stream().filter(names::contains).findFirst();
    Integer target = indexes.get(TableColumn.TARGET);
    boolean hasCodes = hasCodes(indexes) || CODES.stream().anyMatch(mapped::contains);
    boolean isComplete =
        hasCodes ? target != null || hasLink(names) : target != null && hasLink(names);
    if (name.isEmpty() || isComplete || mapped.contains(TableColumn.TARGET)) {
      return;
    }
    if (target == null) {
      indexes.put(TableColumn.TARGET, names.indexOf(name.get()));
    } else if (URLS.contains(names.get(target))) {
      indexes.put(TableColumn.CODE, target);
      indexes.put(TableColumn.TARGET, names.indexOf(name.get()));
    }
  }

  private static boolean hasShortUrls(Map<TableColumn, Integer> indexes) {
    return indexes.containsKey(TableColumn.SHORT_URL)
        || indexes.containsKey(TableColumn.CUSTOM_URL);
  }

  private static boolean hasCodes(Map<TableColumn, Integer> indexes) {
    return CODES.stream().anyMatch(indexes::containsKey);
  }

  public boolean hasCodes() {
    return hasCodes(indexes);
  }

  /** Returns whether both headers take the code, short URL and target from the same cells. */
  boolean hasLinkColumnsOf(TableHeader other) {
    return TableColumn.VERBATIM.stream()
        .allMatch(column -> Objects.equals(indexes.get(column), other.indexes.get(column)));
  }

  boolean hasTargets() {
    return indexes.containsKey(TableColumn.TARGET);
  }

  /** Returns the index of the target, which the header must have. */
  int target() {
    return Objects.requireNonNull(indexes.get(TableColumn.TARGET));
  }

  /** Returns the row's code or short URL for a message, or else its position. */
  String sourceOf(TableRow row) {
    return indexes.entrySet().stream()
        .filter(column -> CODES.contains(column.getKey()))
        .map(column -> row.url(column.getValue()))
        .filter(cell -> !cell.isEmpty())
        .findFirst()
        .orElse(row.place().toString());
  }

  /** Returns a column's name for {@code -columns}, or its number if the name would not do. */
  String reference(int index) {
    String name = name(index);
    return name.matches("\\p{L}[^=,\"$`!\\\\\\p{C}]{0,60}")
            && names.stream().filter(name::equalsIgnoreCase).count() == 1
        ? name
        : Integer.toString(index + 1);
  }

  /** Returns the latest {@link TableColumn#generation} among the names that are in use. */
  public int generation() {
    return indexes.values().stream()
        .map(this::name)
        .mapToInt(TableColumn::generation)
        .max()
        .orElse(0);
  }

  /** Returns the name of a column, or its number if it has none. */
  String name(int index) {
    return index < names.size() && !names.get(index).isEmpty()
        ? names.get(index)
        : Integer.toString(index + 1);
  }

  /** Returns the index of the code column if the table did not have this column, or null. */
  @Nullable Integer codeWithout(int index) {
    List<String> others = new ArrayList<>(names);
    others.set(index, "");
    return of(others, rows).indexes.get(TableColumn.CODE);
  }

  /** Returns the index of a code column that a column named "link" overrides, or null. */
  public @Nullable Integer codeBesideLink() {
    Integer link = indexes.get(TableColumn.SHORT_URL);
    Integer code =
        link != null && LINKS.contains(ColumnName.normalize(name(link))) ? codeWithout(link) : null;
    return code == null || code.equals(indexes.get(TableColumn.TARGET)) ? null : code;
  }

  /**
   * Returns whether this is exactly Shlink's header. A column that the user ignores has no name.
   */
  boolean isShlink() {
    return names.contains("longUrl")
        && SHLINK.stream()
            .filter(known -> known.size() <= names.size())
            .anyMatch(known ->
                IntStream.range(0, names.size())
                    .allMatch(i -> names.get(i).isEmpty() || known.indexOf(names.get(i)) == i));
  }

  /** Returns whether the table has the columns of Kutt's links. */
  boolean isKutt() {
    List<String> plain = names.stream().map(ColumnName::normalize).toList();
    return plain.containsAll(List.of("address", "target"))
        && (plain.contains("banned") || plain.contains("visitcount"));
  }

  /** Returns whether this is Goto's export for certain, so that its domains can be created. */
  public boolean isExport() {
    return isOurs && names.stream().map(ColumnName::normalize).anyMatch(ONLY_OURS::contains);
  }

  public boolean hasHeader() {
    return !names.isEmpty();
  }

  /** Returns whether a column's name is really a rule's path or pattern, such as {@code /code}. */
  boolean namesAPath() {
    return indexes.values().stream()
        .map(names::get)
        .anyMatch(name -> name.startsWith("/") || name.startsWith("^"));
  }

  /** Returns whether the header would be a comment in a file of redirect rules. */
  public boolean isComment() {
    return hasHeader() && names.getFirst().startsWith("#");
  }

  /** Returns whether the table has the layout {@link HeaderlessTable#REDIRECTS}. */
  public boolean isRedirectList() {
    return !hasHeader() && indexes.containsKey(TableColumn.SUBPATH_MATCHING);
  }

  /**
   * Returns this header with the columns that are recognized by their first cells, because their
   * names have many meanings.
   */
  TableHeader refinedBy(List<TableRow> first) {
    Map<TableColumn, Integer> refined = new TreeMap<>(indexes);
    for (int i = 0; i < names.size() && !isOurs; i++) {
      int index = i;
      String name = ColumnName.normalize(names.get(i));
      List<String> cells =
          first.stream().map(row -> row.url(index)).filter(cell -> !cell.isEmpty()).toList();
      if (cells.isEmpty()) {
        continue;
      }
      if (KINDS.contains(name) && !indexes.containsValue(i)) {
        if (cells.stream().anyMatch(RedirectCells::isRedirectStatus)) {
          refined.putIfAbsent(TableColumn.STATUS_CODE, i);
        } else if (cells.stream().anyMatch(RedirectCells::isMatchType)) {
          refined.putIfAbsent(TableColumn.MATCH_TYPE, i);
        }
      } else if (name.equals("code") && cells.stream().allMatch(RedirectCells::isRedirectStatus)) {
        Integer source = codeWithout(i);
        if (source != null && refined.replace(TableColumn.CODE, i, source)) {
          refined.putIfAbsent(TableColumn.STATUS_CODE, i);
        }
      }
    }
    return new TableHeader(refined, names, rows, isOurs);
  }

  /**
   * Returns the header for one object, whose own names replace those that it has no value for.
   *
   * @param filled the indexes of the object's values
   * @param mapped the labels of the columns that the user has chosen, which are never replaced
   */
  TableHeader forObject(BitSet filled, Set<String> mapped) {
    Map<TableColumn, Integer> chosen = new TreeMap<>(indexes);
    chosen.keySet().removeIf(column -> !mapped.contains(column.label()));
    List<String> present =
        IntStream.range(0, names.size())
            .mapToObj(i -> filled.get(i) && !chosen.containsValue(i) ? names.get(i) : "")
            .toList();
    Map<TableColumn, Integer> own = of(present, rows, chosen.keySet(), isOurs(present)).indexes;
    own.keySet().removeIf(column -> hasCodes(chosen) && CODES.contains(column));
    if (filled.get(indexes.getOrDefault(TableColumn.CODE, names.size()))) {
      // Beside a code and an empty target, "link" is the short URL.
      own.remove(TableColumn.TARGET, names.indexOf("link"));
    }
    own.putAll(chosen);
    Map<TableColumn, Integer> kept = new TreeMap<>(indexes);
    kept.values().removeIf(index -> !filled.get(index));
    if (!isComplete(kept, Set.of()) && isComplete(own, Set.of())) {
      kept.values().removeIf(own::containsValue);
    } else {
      own.keySet().retainAll(indexes.keySet());
      own.values().removeIf(kept::containsValue);
    }
    own.forEach(kept::putIfAbsent);
    indexes.forEach((column, i) -> kept.computeIfAbsent(column, _ -> filled.get(i) ? null : i));
    return new TableHeader(kept, names, rows, isOurs);
  }

  /** The cells to read, with every occurrence of a repeatable column, and the other named ones. */
  public record Layout(
      TableHeader header, List<Map.Entry<TableColumn, Integer>> cells, List<Integer> ignored) {}

  public Layout layout() {
    List<Map.Entry<TableColumn, Integer>> cells = new ArrayList<>(indexes.entrySet());
    List<Integer> ignored = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      if (name.isEmpty()
          || (indexes.containsValue(i) && indexes.getOrDefault(TableColumn.TARGETING, -1) != i)) {
        continue;
      }
      Optional<TableColumn> column = TableColumn.named(name, isOurs);
      if (column.filter(TableColumn.REPEATABLE::contains).isPresent()) {
        cells.add(Map.entry(column.get(), i));
      } else if (!(isOurs && name.equalsIgnoreCase(ExportedColumns.CLICKS))) {
        ignored.add(i);
      }
    }
    return new Layout(this, cells, ignored);
  }

  /** Returns the order of day and month if the exporting product is known to use a fixed one. */
  Optional<DateOrder> dates() {
    return names.stream()
            .map(ColumnName::normalize)
            .anyMatch(name -> BITLY.stream().anyMatch(name::startsWith))
        ? Optional.of(DateOrder.MDY)
        : Optional.empty();
  }
}

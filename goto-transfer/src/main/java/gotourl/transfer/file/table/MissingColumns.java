package gotourl.transfer.file.table;

import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.model.AmbiguousColumnsException;
import gotourl.transfer.model.AmbiguousColumnsException.Reading;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row.RowPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Suggests the columns that could have a table's codes and targets. Only messages use them, and an
 * import reads them only after the user has chosen them.
 */
final class MissingColumns {
  private static final String CODE = TableColumn.CODE.label();
  private static final String TARGET = TableColumn.TARGET.label();

  private static final Set<TableColumn> DESCRIPTIONS = Set.of(TableColumn.TITLE, TableColumn.NOTE);

  private final TableOptions options;
  private final TableHeader head;
  private final List<TableRow> rows;

  MissingColumns(TableOptions options, TableHeader head, List<TableRow> first) {
    this.options = options;
    this.head = head;
    this.rows = first.stream().filter(row -> !row.isBlank()).toList();
  }

  /** Returns the end of the message that stops an import, which is empty if no column has URLs. */
  String ofStop() {
    Optional<Integer> code = head.hasCodes() ? Optional.empty() : code();
    Optional<Integer> target =
        head.hasTargets() ? Optional.of(head.target()) : target(code.orElse(-1));
    if (target.isEmpty()) {
      return "";
    }
    ColumnAdvice advice = new ColumnAdvice(options, head).byNumber(target.get(), TARGET);
    List<String> conditions = new ArrayList<>();
    String codes = head.hasCodes() ? "" : " to give each link a new code";
    if (code.isPresent()) {
      conditions.add(describe(code.get()) + " has the codes");
      advice = advice.byNumber(code.get(), CODE);
      codes = "; without %d=%s, each link gets a new code".formatted(code.get() + 1, CODE);
    }
    if (!head.hasTargets()) {
      conditions.add(describe(target.get()) + " has the destinations");
    }
    Optional<Integer> taken = code.or(this::detectedCode);
    String pair = head.hasTargets() ? "" : ofUrlPair(target.get(), taken);
    if (!pair.isEmpty() && code.isEmpty()) {
      taken.ifPresent(index -> conditions.addFirst(describe(index) + " has the codes"));
    }
    String condition = conditions.isEmpty() ? "" : "if " + String.join(" and ", conditions) + ", ";
    String single = "; " + condition + "pass " + advice.flag() + codes;
    return taken.filter(this::hasStatuses).isPresent() ? pair + single : single + pair;
  }

  /**
   * Offers two columns of URLs as the codes and the targets. Returns an empty string if there is
   * only one, or if the user has chosen the codes.
   *
   * @param code the column that the other advice takes for the codes
   */
  private String ofUrlPair(int target, Optional<Integer> code) {
    Optional<Integer> other = target(target).filter(index -> most(row -> mayBeTarget(row, index)));
    if (other.isEmpty()
        || code.filter(index -> index.equals(other.get()) || options.corrections().has(index))
            .isPresent()) {
      return "";
    }
    int first = Math.min(target, other.get());
    int second = Math.max(target, other.get());
    ColumnAdvice advice =
        new ColumnAdvice(options, head).byNumber(first, CODE).byNumber(second, TARGET);
    if (code.filter(this::hasStatuses).isPresent()) {
      advice = advice.byNumber(code.get(), TableColumn.REDIRECT_STATUS.label());
    }
    return "; if %s has the codes and %s has the destinations, pass %s"
        .formatted(describe(first), describe(second), advice.flag());
  }

  private Optional<Integer> detectedCode() {
    return Stream.concat(Stream.of(TableColumn.CODE), TableColumn.SHORT_URLS.stream())
        .filter(head.indexes()::containsKey)
        .findFirst()
        .map(head.indexes()::get);
  }

  private boolean hasStatuses(int index) {
    return most(row -> RedirectCells.isRedirectStatus(row.url(index)));
  }

  /** Returns the choice to make if the column "code" has statuses, and an unused one has paths. */
  Optional<AmbiguousColumnsException> ofStatusCodes(RowPosition place) {
    int code = head.indexes().getOrDefault(TableColumn.CODE, -1);
    if (code < 0
        || !ColumnName.normalize(name(code)).equals("code")
        || options.corrections().has(code)
        || TableColumn.SHORT_URLS.stream().anyMatch(head.indexes()::containsKey)
        || !rows.stream()
            .map(row -> row.url(code))
            .allMatch(cell -> cell.isEmpty() || RedirectCells.isStatus(cell))) {
      return Optional.empty();
    }
    List<TableRow> redirects =
        rows.stream().filter(row -> RedirectCells.isRedirectStatus(row.url(code))).toList();
    if (2L * redirects.size() < rows.stream().filter(row -> !row.url(code).isEmpty()).count()
        || redirects.isEmpty()) {
      return Optional.empty();
    }
    TableRow example = redirects.getFirst();
    String target = example.url(head.target());
    ColumnAdvice advice = new ColumnAdvice(options, head);
    return columns()
        .filter(index -> most(row -> mayBeTarget(row, index)))
        .min(Comparator.comparing(index -> !most(row -> row.url(index).startsWith("/"))))
        .map(paths ->
            new AmbiguousColumnsException(
                place,
                "%s looks like HTTP statuses, so the codes may be in %s"
                    .formatted(describe(code), describe(paths)),
                new Reading(
                    advice
                        .byNumber(paths, CODE)
                        .byNumber(code, TableColumn.STATUS_CODE.label())
                        .mapping(),
                    example.url(paths),
                    target),
                new Reading(advice.byNumber(code, CODE).mapping(), example.url(code), target)));
  }

  /** Returns the end of a warning about the codes, which is empty if no other column has any. */
  String ofOtherCodes() {
    return code().map(index -> ofOther(index, CODE)).orElse("");
  }

  String ofOtherTargets() {
    return target(-1).map(index -> ofOther(index, TARGET)).orElse("");
  }

  private String ofOther(int index, String field) {
    return "; to use %s instead, pass %s"
        .formatted(describe(index), new ColumnAdvice(options, head).byNumber(index, field).flag());
  }

  /** Prefers a column that is not imported, and bare codes to URLs. */
  private Optional<Integer> code() {
    return columns()
        .filter(index -> most(row -> ColumnCheck.isCode(row.url(index))) && isUnique(index))
        .filter(index -> head.hasTargets() || target(index).isPresent())
        .min(
            Comparator.comparing((Integer index) -> head.indexes().containsValue(index))
                .thenComparing(index -> most(row -> HeaderFinder.isUrl(row, index))));
  }

  private Optional<Integer> target(int code) {
    return columns()
        .filter(index -> index != code && rows.stream().anyMatch(row -> mayBeTarget(row, index)))
        .min(
            Comparator.comparing((Integer index) -> !most(row -> row.url(index).contains("://")))
                .thenComparing(index -> !most(row -> mayBeTarget(row, index))));
  }

  private static boolean mayBeTarget(TableRow row, int index) {
    return HeaderFinder.isUrl(row, index)
        || NumberedColumns.PATH_OR_URL.matcher(row.url(index)).lookingAt();
  }

  /** Returns the columns that the user has not chosen, and that have at most a title or a note. */
  private Stream<Integer> columns() {
    int width = rows.stream().mapToInt(row -> row.cells().size()).max().orElse(0);
    return IntStream.range(0, Math.min(width, HeaderFinder.MAX_CELLS))
        .filter(index -> !options.corrections().reads(index) && !isRuledOut(index))
        .filter(index ->
            head.indexes().entrySet().stream()
                .allMatch(each -> each.getValue() != index || DESCRIPTIONS.contains(each.getKey())))
        .boxed();
  }

  private boolean isRuledOut(int index) {
    return options.corrections().is(index, ColumnCorrections.IGNORE)
        || TableColumn.utm(name(index)).isPresent()
        || SampleText.isSecret(name(index), Optional.of(TableColumn.CODE));
  }

  private boolean isUnique(int index) {
    List<String> cells =
        rows.stream().map(row -> row.url(index)).filter(cell -> !cell.isEmpty()).toList();
    return cells.stream().distinct().count() == cells.size();
  }

  private boolean most(Predicate<TableRow> test) {
    return 2 * rows.stream().filter(test).count() > rows.size();
  }

  private String name(int index) {
    return index < head.names().size() ? head.names().get(index) : "";
  }

  private String describe(int index) {
    return "column "
        + (index + 1)
        + (name(index).isEmpty() ? "" : " (" + QuotedText.of(name(index)) + ")");
  }
}

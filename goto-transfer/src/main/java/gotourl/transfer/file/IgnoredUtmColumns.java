package gotourl.transfer.file;

import static java.util.stream.Collectors.joining;

import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reports the columns with UTM parameters that are not imported, and that a target lacks. */
final class IgnoredUtmColumns {

  /** The UTM parameter that each column is named after, or an empty string. */
  private final Map<String, String> parameters = new HashMap<>();

  /** The columns with a UTM parameter that a target lacks. */
  private final Set<Integer> lost = new TreeSet<>();

  /** Notes a cell that a link does not get. */
  void drop(int index, String name, String value, TableLink link) {
    String parameter = parameters.computeIfAbsent(name, IgnoredUtmColumns::parameter);
    if (!parameter.isEmpty()
        && UtmParameters.isValue(value)
        && UtmParameters.lacks(link.taggedTarget(), parameter)) {
      lost.add(index);
    }
  }

  private static String parameter(String name) {
    if (TableColumn.utm(name).isPresent()) {
      return ColumnName.normalize(name).replace("utm", "utm_");
    }
    return name.toLowerCase(Locale.ROOT).startsWith("utm_") ? name : "";
  }

  Optional<Row> warning(RowPosition place, TableOptions options, TableHeader head) {
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = lost.stream().map(head::name).toList();
    String quoted = names.stream().map(QuotedText::of).collect(joining(", "));
    return Optional.of(
        new Row.Warning(
            place,
            "the targets lack the UTM parameters in these columns: %s; %s"
                .formatted(quoted, remedy(options, head)),
            new Diagnostic(Code.IGNORED_UTM, names)));
  }

  /** Says how to add the columns that have a free field, or else how to dismiss the warning. */
  private String remedy(TableOptions options, TableHeader head) {
    ColumnAdvice add = new ColumnAdvice(options, head);
    ColumnAdvice ignore = add;
    Set<TableColumn> taken = new TreeSet<>(head.indexes().keySet());
    List<String> added = new ArrayList<>();
    for (int index : lost) {
      Optional<TableColumn> field = TableColumn.utm(head.name(index));
      if (field.isPresent() && taken.add(field.get())) {
        add = add.byName(index, field.get().label());
        added.add(QuotedText.of(head.name(index)));
      }
      ignore = ignore.byName(index, ColumnCorrections.IGNORE);
    }
    return added.isEmpty()
        ? "add them to the URLs in the file, or ignore them with " + ignore.flag()
        : "to add " + String.join(", ", added) + ", pass " + add.flag();
  }
}

package gotourl.transfer.file;

import static java.util.stream.Collectors.joining;

import gotourl.text.Plural;
import gotourl.transfer.file.Table.TableRow;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reports the columns that are not imported, and counts the links that they could affect. */
final class IgnoredColumns {

  /** Matches the names of pictures, and of objects that describe a link's account. */
  private static final Pattern DESCRIPTIVE =
      Pattern.compile("(?i)(image|icon|qr.?code)(.?url)?$|^(references|user|creator|owner)\\.");

  private static final Pattern YES = Pattern.compile("(?i)true|yes|wahr|vrai");

  private static final String SCHEMELESS_URL = "[\\w.-]{1,250}\\.[a-z]{2,}/\\S*";

  /** Matches a URL without a scheme, alone or at the start of a list. */
  private static final Pattern HOST_AND_PATH =
      Pattern.compile("(?is)" + SCHEMELESS_URL + "|\\[" + SCHEMELESS_URL + ", .*");

  /** Matches the names of the flags that are known to change a redirect. */
  private static final Pattern REDIRECT_FLAG = Pattern.compile("(?i)cloak|^targeting$");

  private final BitSet used = new BitSet();
  private final BitSet dropped = new BitSet();
  private final Map<String, Long> links = new LinkedHashMap<>();

  /** The fields of unknown meaning that are true for some link. */
  private final Set<String> flags = new LinkedHashSet<>();

  /** How to use each field that adds parameters to a target. */
  private final Map<String, String> remedies = new HashMap<>();

  static boolean isUrlOrTrue(String value) {
    return isUrl(value) || YES.matcher(value).matches();
  }

  static boolean isUrl(String value) {
    return value.contains("://") || HOST_AND_PATH.matcher(value).matches();
  }

  /** Notes a cell that a row's link gets. */
  void use(int index) {
    used.set(index);
  }

  /** Notes the other cells of a link, and returns whether they could change its redirect. */
  boolean drop(TableRow row, TableHeader.Layout layout, TableLink link) {
    Set<String> fields = new LinkedHashSet<>();
    for (int index : layout.ignored()) {
      String value = row.url(index);
      String name = layout.header().name(index);
      dropped.set(index, dropped.get(index) || !(value.isEmpty() || value.equals(link.target)));
      if (!isUrlOrTrue(value) || link.hasUrl(value) || DESCRIPTIVE.matcher(name).find()) {
        continue;
      }
      if (!isUrl(value) && !REDIRECT_FLAG.matcher(name).find()) {
        flags.add(name);
      } else {
        fields.add(name.replaceFirst("\\b\\.\\b.*", "")); // geo.DE and geo.FR are one field.
        TableHeader head = layout.header();
        if (!remedies.containsKey(name)
            && head.hasTargets()
            && !UrlColumns.addedParameters(row, index, head.target()).isEmpty()) {
          remedies.put(
              name,
              "; to use it as the target, pass -columns "
                  + QuotedText.of("prefer=" + head.reference(index)));
        }
      }
    }
    fields.forEach(field -> links.merge(field, 1L, Long::sum));
    return !fields.isEmpty();
  }

  void reportNames(TableHeader.Layout layout, RowPosition place, Consumer<Row> warnings) {
    List<String> names =
        layout.ignored().stream()
            .filter(index -> dropped.get(index) || !used.get(index))
            .map(layout.header()::name)
            .distinct()
            .toList();
    if (!names.isEmpty()) {
      String quoted = names.stream().map(QuotedText::of).collect(joining(", "));
      warnings.accept(
          new Row.Warning(
              place, "ignored columns: " + quoted, new Diagnostic(Code.IGNORED_COLUMNS, names)));
    }
  }

  void reportLinks(RowPosition place, Consumer<Row> warnings) {
    links.forEach((field, count) ->
        warnings.accept(
            new Row.Warning(
                place,
                "%s may redirect differently, because the field %s is not imported%s"
                    .formatted(
                        Plural.of(count, "link"),
                        QuotedText.of(field),
                        remedies.getOrDefault(field, "")),
                Code.IGNORED_SETTING.of(field, count.toString()))));
    if (!flags.isEmpty()) {
      warnings.accept(
          new Row.Warning(
              place,
              "these fields are true for some links, but are not imported: %s; check whether they restrict access or change a redirect"
                  .formatted(flags.stream().map(QuotedText::of).collect(joining(", "))),
              new Diagnostic(Code.IGNORED_FLAGS, List.copyOf(flags))));
    }
  }
}

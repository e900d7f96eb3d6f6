package gotourl.transfer.file.table;

import static java.util.stream.Collectors.joining;

import gotourl.text.Plural;
import gotourl.transfer.file.table.Table.TableRow;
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
public final class IgnoredColumns {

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

  /** The columns that have URLs, by their names. */
  private final Map<String, UrlCounts> urls = new HashMap<>();

  private final TableOptions options;
  private long rows;

  /** How the URLs of an ignored column relate to the targets. */
  private static final class UrlCounts {
    private final int index;
    private long all;
    private long different;
    private long withAddedParameters;

    UrlCounts(int index) {
      this.index = index;
    }
  }

  IgnoredColumns(TableOptions options) {
    this.options = options;
  }

  public static boolean isUrlOrTrue(String value) {
    return isUrl(value) || isTrue(value);
  }

  private static boolean isTrue(String value) {
    return YES.matcher(value).matches();
  }

  public static boolean isUrl(String value) {
    return value.contains("://") || HOST_AND_PATH.matcher(value).matches();
  }

  /** Notes a cell that a row's link gets. */
  void use(int index) {
    used.set(index);
  }

  /** Notes the other cells of a link, and returns whether they could change its redirect. */
  boolean drop(TableRow row, TableHeader.Layout layout, TableLink link) {
    rows++;
    if (layout.ignored().isEmpty()) {
      return false;
    }
    Set<String> fields = new LinkedHashSet<>();
    for (int index : layout.ignored()) {
      String value = row.url(index);
      String name = layout.header().name(index);
      dropped.set(index, dropped.get(index) || !(value.isEmpty() || value.equals(link.target)));
      boolean isUrl = isUrl(value);
      if (isUrl && layout.header().hasTargets()) {
        UrlCounts counts = urls.computeIfAbsent(name, _ -> new UrlCounts(index));
        counts.all++;
        if (!value.equals(link.target)) {
          counts.different++;
          counts.withAddedParameters +=
              UrlColumns.addedParameters(row, index, layout.header().target()).isEmpty() ? 0 : 1;
        }
      }
      if (!(isUrl || isTrue(value)) || link.hasUrl(value) || DESCRIPTIVE.matcher(name).find()) {
        continue;
      }
      if (!isUrl && !REDIRECT_FLAG.matcher(name).find()) {
        flags.add(name);
      } else {
        fields.add(name.replaceFirst("\\b\\.\\b.*", "")); // geo.DE and geo.FR are one field.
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

  void reportLinks(TableHeader head, RowPosition place, Consumer<Row> warnings) {
    links.forEach((field, count) ->
        warnings.accept(
            new Row.Warning(
                place,
                "%s may redirect differently, because the field %s is not imported%s"
                    .formatted(Plural.of(count, "link"), QuotedText.of(field), remedy(field, head)),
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

  /** Says how to use a column that adds parameters to targets. It is empty for any other column. */
  private String remedy(String field, TableHeader head) {
    UrlCounts counts = urls.get(field);
    if (counts == null || counts.withAddedParameters == 0) {
      return "";
    }
    ColumnAdvice advice = new ColumnAdvice(options, head);
    String prefer = advice.byName(counts.index, ColumnCorrections.PREFER).flag();
    if (counts.withAddedParameters == counts.different) {
      return "; to use it as the destination, pass " + prefer;
    }
    return counts.all == rows
        ? "; to use it as the destination, pass "
            + advice.byNumber(counts.index, TableColumn.TARGET.label()).flag()
        : "; to use it for the %s to whose destination it only adds parameters, pass %s"
            .formatted(Plural.of(counts.withAddedParameters, "link"), prefer);
  }
}

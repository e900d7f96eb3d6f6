package gotourl.store.cassandra.table;

import static java.util.Map.entry;

import com.datastax.oss.driver.api.core.data.GettableByName;
import com.datastax.oss.driver.api.core.data.SettableByName;
import gotourl.link.LinkContent;
import gotourl.link.field.LinkField;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The columns of the table {@code links} that store the simple rows of {@link LinkField}. A
 * column's type follows from the field's type. {@link LinkRowCodec} handles the other columns.
 */
final class LinkColumns {

  /** The column of each simple field, except for {@code enabled}, which needs two. */
  static final Map<LinkField, String> NAMES =
      Map.ofEntries(
          entry(LinkField.TITLE, "title"),
          entry(LinkField.NOTE, "note"),
          entry(LinkField.VALID_SINCE, "valid_since"),
          entry(LinkField.VALID_UNTIL, "valid_until"),
          entry(LinkField.FORWARD_QUERY, "forwards_query"),
          entry(LinkField.REDIRECT_STATUS, "redirect_status"),
          entry(LinkField.CACHE_SECONDS, "cache_seconds"),
          entry(LinkField.CRAWLABLE, "crawlable"),
          entry(LinkField.MAX_VISITS, "max_visits"),
          entry(LinkField.IMPORTED_VISITS, "imported_visits"),
          entry(LinkField.OG_TITLE, "web_title"),
          entry(LinkField.OG_DESCRIPTION, "web_description"),
          entry(LinkField.OG_IMAGE, "web_image"),
          entry(LinkField.EXTRA_PATH, "with_extra_path"),
          entry(LinkField.TEMPLATE, "with_template"),
          entry(LinkField.ALIASES, "with_aliases"),
          entry(LinkField.OWNER, "with_owner"),
          entry(LinkField.PRIVATE, "withheld_private"),
          entry(LinkField.ARCHIVED, "x_is_archived"),
          entry(LinkField.CONFIRM_VISIT, "y_confirm_visit"),
          entry(LinkField.EXPIRED_URL, "y_expired_url"),
          entry(LinkField.EXTERNAL_ID, "external_id"));

  /** The columns that {@link LinkRowCodec} reads and writes itself. */
  private static final String OTHERS =
      """
      domain, code, number, version, claim, target, disabled, binned, password, rules, moved_to, \
      tags, former_codes, author, created, changed, withheld_enabled, withheld_private_domain, \
      withheld_rules, x_fetched_title, x_lineage, y_counted, x_undone, x_import_baseline, \
      apply_base\
      """;

  /** All columns of a version. Their order is fixed, so that servers share prepared statements. */
  static final String ALL = OTHERS + ", " + String.join(", ", new TreeSet<>(NAMES.values()));

  static final String INSERT =
      "INSERT INTO links (%s) VALUES (:%s) USING TTL :ttl".formatted(ALL, ALL.replace(", ", ", :"));

  private LinkColumns() {}

  /**
   * Binds the fields that differ from their defaults. The others stay unset, to keep rows small.
   */
  static <S extends SettableByName<S>> S bind(S insert, LinkContent content) {
    S bound = insert;
    for (Map.Entry<LinkField, String> column : NAMES.entrySet()) {
      LinkField field = column.getKey();
      String name = column.getValue();
      bound =
          switch (field.getUnlessDefault(content.settings(), content.metadata())) {
            case null -> bound;
            case Boolean flag -> bound.setBoolean(name, flag);
            case Long number when field.type().fitsInt() -> bound.setInt(name, number.intValue());
            case Long number -> bound.setLong(name, number);
            case Instant time -> bound.setInstant(name, time);
            case List<?> texts ->
                bound.setList(name, texts.stream().map(String.class::cast).toList(), String.class);
            case Object text -> bound.setString(name, (String) text);
          };
    }
    return bound;
  }

  /** Returns the content with the fields that are set in the row. */
  static LinkContent read(GettableByName row, LinkContent base) {
    LinkContent content = base;
    for (Map.Entry<LinkField, String> column : NAMES.entrySet()) {
      // The driver would return an empty list for a list that is not set.
      Object value = row.isNull(column.getValue()) ? null : row.getObject(column.getValue());
      if (value != null) {
        content =
            column
                .getKey()
                .restore(content, value instanceof Integer number ? number.longValue() : value);
      }
    }
    return content;
  }
}

package gotourl.store.cassandra;

import static java.util.Map.entry;

import com.datastax.oss.driver.api.core.data.GettableByName;
import com.datastax.oss.driver.api.core.data.SettableByName;
import gotourl.link.LinkContent;
import gotourl.link.field.LinkAttribute;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The columns of the table {@code links} that store the simple rows of {@link LinkAttribute}. A
 * column's type follows from the field's type. {@link LinkRowCodec} handles the other columns.
 */
final class LinkColumns {

  static final String INSERT =
      """
      INSERT INTO links (domain, code, number, version, claim, target, disabled, binned, valid_since,
        valid_until, forwards_query, redirect_status, cache_seconds, crawlable, max_visits, password,
        rules, moved_to, title, note, tags, imported_visits, former_codes, author, created, changed,
        web_title, web_description, web_image, with_extra_path, with_template, with_aliases,
        with_owner, withheld_enabled, withheld_private, withheld_private_domain, withheld_rules)
      VALUES (:domain, :code, :number, :version, :claim, :target, :disabled, :binned, :valid_since,
        :valid_until, :forwards_query, :redirect_status, :cache_seconds, :crawlable, :max_visits, :password,
        :rules, :moved_to, :title, :note, :tags, :imported_visits, :former_codes, :author, :created, :changed,
        :web_title, :web_description, :web_image, :with_extra_path, :with_template, :with_aliases,
        :with_owner, :withheld_enabled, :withheld_private, :withheld_private_domain, :withheld_rules)
      USING TTL :ttl
      """;

  /** The column of each simple field, except for {@code enabled}, which needs two. */
  static final Map<LinkAttribute, String> NAMES =
      Map.ofEntries(
          entry(LinkAttribute.TITLE, "title"),
          entry(LinkAttribute.NOTE, "note"),
          entry(LinkAttribute.VALID_SINCE, "valid_since"),
          entry(LinkAttribute.VALID_UNTIL, "valid_until"),
          entry(LinkAttribute.FORWARD_QUERY, "forwards_query"),
          entry(LinkAttribute.REDIRECT_STATUS, "redirect_status"),
          entry(LinkAttribute.CACHE_SECONDS, "cache_seconds"),
          entry(LinkAttribute.CRAWLABLE, "crawlable"),
          entry(LinkAttribute.MAX_VISITS, "max_visits"),
          entry(LinkAttribute.IMPORTED_VISITS, "imported_visits"),
          entry(LinkAttribute.OG_TITLE, "web_title"),
          entry(LinkAttribute.OG_DESCRIPTION, "web_description"),
          entry(LinkAttribute.OG_IMAGE, "web_image"),
          entry(LinkAttribute.EXTRA_PATH, "with_extra_path"),
          entry(LinkAttribute.TEMPLATE, "with_template"),
          entry(LinkAttribute.ALIASES, "with_aliases"),
          entry(LinkAttribute.OWNER, "with_owner"),
          entry(LinkAttribute.PRIVATE, "withheld_private"));

  private LinkColumns() {}

  /**
   * Binds the fields that differ from their defaults. The others stay unset, to keep rows small.
   */
  static <S extends SettableByName<S>> S bind(S insert, LinkContent content) {
    S bound = insert;
    for (Map.Entry<LinkAttribute, String> column : NAMES.entrySet()) {
      LinkAttribute field = column.getKey();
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
    for (Map.Entry<LinkAttribute, String> column : NAMES.entrySet()) {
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

package gotourl.store.cassandra.table;

import static java.util.stream.Collectors.joining;

import com.datastax.oss.driver.api.core.data.GettableByName;
import com.datastax.oss.driver.api.core.data.SettableByName;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.NamedDomain;
import java.util.List;

/** The columns of the table {@code domains} that store the rows of {@link DomainOption}. */
final class DomainColumns {

  /** A column, and the name of its bind marker in {@link #INSERT}. */
  record Column(DomainOption option, String name, String marker) {
    Column(DomainOption option, String name) {
      this(option, name, name);
    }
  }

  static final List<Column> ALL =
      List.of(
          new Column(DomainOption.BASE_URL_REDIRECT, "base"),
          new Column(DomainOption.UNKNOWN_REDIRECT, "unknown"),
          new Column(DomainOption.EXPIRED_REDIRECT, "expired"),
          new Column(DomainOption.EXPIRED_STATUS, "expired_is_gone"),
          new Column(DomainOption.UNKNOWN_TEMPLATE, "with_unknown_template", "template"),
          new Column(
              DomainOption.IGNORE_SEPARATORS, "with_ignored_separators", "ignores_separators"),
          new Column(DomainOption.APPLE_APP_SITE_ASSOCIATION, "with_apple_file", "apple_file"),
          new Column(DomainOption.ASSET_LINKS, "with_android_file", "android_file"),
          new Column(DomainOption.PRIVATE, "with_private", "is_private"),
          new Column(DomainOption.USE_DEFAULT_LINKS, "x_use_default_links"),
          new Column(DomainOption.BRAND_NAME, "x_brand_name"),
          new Column(DomainOption.BRAND_LOGO, "x_brand_logo"),
          new Column(DomainOption.BRAND_COLOR, "x_brand_color"),
          new Column(DomainOption.BRAND_TEXT, "x_brand_text"),
          new Column(DomainOption.PREVIEW_OUTSIDE, "x_preview_outside"),
          new Column(DomainOption.DEFAULT_EXTRA_PATH, "x_default_extra_path"),
          new Column(DomainOption.NO_REFERRER, "y_no_referrer"),
          new Column(DomainOption.NO_INDEX, "y_no_index"),
          new Column(DomainOption.EXPIRED_DAYS, "expired_days"),
          new Column(DomainOption.FETCH_WITH_EXTERNAL_ID, "fetch_with_external_id"));

  /** All columns of a domain except its key. */
  static final String NAMES =
      "name, folds_case, closed, " + ALL.stream().map(Column::name).collect(joining(", "));

  static final String INSERT =
      "INSERT INTO domains (scope, id, %s) VALUES (0, :id, :name, :folds_case, :closed, :%s)"
          .formatted(NAMES, ALL.stream().map(Column::marker).collect(joining(", :")));

  private DomainColumns() {}

  /** Binds every option, so that an unset one overwrites its earlier value. */
  static <S extends SettableByName<S>> S bind(S insert, NamedDomain domain) {
    S bound = insert;
    for (Column column : ALL) {
      bound =
          column.option.isBoolean()
              ? bound.setBoolean(column.marker, column.option.isSet(domain))
              : bound.setString(column.marker, (String) column.option.get(domain));
    }
    return bound;
  }

  /** Returns the domain with the options in the row. */
  static NamedDomain read(GettableByName row, NamedDomain plain) {
    NamedDomain domain = plain;
    for (Column column : ALL) {
      domain = column.option.set(domain, row.getObject(column.name));
    }
    return domain;
  }
}

package gotourl.store.cassandra.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.datastax.oss.driver.api.core.data.UdtValue;
import com.datastax.oss.driver.api.core.type.DataType;
import com.datastax.oss.driver.api.core.type.DataTypes;
import com.datastax.oss.driver.internal.core.type.UserDefinedTypeBuilder;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkField;
import gotourl.store.cassandra.ReuseTable;
import gotourl.store.cassandra.Schema;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.table.DomainColumns.Column;
import gotourl.support.SampleDomains;
import gotourl.support.SampleLinkFields;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that the columns used for link fields and domain options match the schema. The tests need
 * no cluster: a value of a user-defined type stands in for a row, so the driver still checks the
 * type of each value.
 */
class ColumnTablesTest {

  private static final Map<String, DataType> TYPES =
      Map.of(
          "text", DataTypes.TEXT,
          "boolean", DataTypes.BOOLEAN,
          "int", DataTypes.INT,
          "bigint", DataTypes.BIGINT,
          "timestamp", DataTypes.TIMESTAMP,
          "frozen<list<text>>", DataTypes.frozenListOf(DataTypes.TEXT));

  private static final List<LinkField> LINK_FIELDS =
      LinkField.SIMPLE.stream().filter(field -> field != LinkField.ENABLED).toList();

  private static DataType typeInSchema(String table, String column) {
    String statements =
        Schema.versions().stream()
            .flatMap(List::stream)
            .filter(Pattern.compile("TABLE (IF NOT EXISTS )?" + table + " ").asPredicate())
            .collect(Collectors.joining(" "));
    Matcher definition = Pattern.compile("[\\s(]" + column + " ([a-z<>]+)").matcher(statements);
    assertThat(definition.find()).as("schema.cql defines %s.%s", table, column).isTrue();
    return Objects.requireNonNull(TYPES.get(definition.group(1)));
  }

  private static UdtValue emptyLinkRow() {
    UserDefinedTypeBuilder type = new UserDefinedTypeBuilder("test", "links");
    LinkColumns.NAMES.values().forEach(name -> type.withField(name, typeInSchema("links", name)));
    return type.build().newValue();
  }

  @Test
  void aPreparedQueryMustNameItsColumns() {
    try (CassandraSession session = CassandraSession.unconnected()) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> session.prepare("SELECT * FROM links"))
          .withMessage("a prepared query must name its columns: SELECT * FROM links");
    }
  }

  @Test
  void everyLinkFieldHasAColumnThatTheInsertBinds() {
    assertThat(LinkColumns.NAMES).containsOnlyKeys(LINK_FIELDS);
    assertThat(LinkColumns.NAMES.values())
        .allSatisfy(name ->
            assertThat(LinkColumns.INSERT)
                .containsPattern(" " + name + "[,)]")
                .containsPattern(":" + name + "[,)]"));
  }

  @Test
  void eachLinkFieldIsStoredInItsOwnColumnOnly() {
    for (LinkField field : LINK_FIELDS) {
      LinkContent content = SampleLinkFields.with(field);

      UdtValue row = LinkColumns.bind(emptyLinkRow(), content);

      assertThat(LinkColumns.read(row, SampleLinkFields.PLAIN)).isEqualTo(content);
      assertThat(LinkColumns.NAMES.values())
          .filteredOn(name -> !row.isNull(name))
          .containsExactly(LinkColumns.NAMES.get(field));
    }
  }

  @Test
  void everySettingChangesTheReuseHash() {
    assertThat(LinkField.SIMPLE)
        .map(SampleLinkFields::with)
        .filteredOn(content -> !content.settings().equals(LinkSettings.NONE))
        .map(content -> ReuseTable.hash(0, content))
        .doesNotHaveDuplicates()
        .doesNotContain(ReuseTable.hash(0, SampleLinkFields.PLAIN));
  }

  @Test
  void everyDomainOptionHasAColumn() {
    assertThat(DomainColumns.ALL)
        .map(Column::option)
        .containsExactlyInAnyOrderElementsOf(DomainOption.ALL);
  }

  @Test
  void domainOptionsAreStored() {
    UserDefinedTypeBuilder markers = new UserDefinedTypeBuilder("test", "markers");
    UserDefinedTypeBuilder columns = new UserDefinedTypeBuilder("test", "domains");
    for (Column column : DomainColumns.ALL) {
      markers.withField(column.marker(), typeInSchema("domains", column.name()));
      columns.withField(column.name(), typeInSchema("domains", column.name()));
    }
    NamedDomain full =
        NamedDomain.BLANK
            .withFallbacks(
                new Fallbacks(
                    Optional.of("http://a/"),
                    Optional.of("http://b/"),
                    Optional.of("http://c/"),
                    true))
            .withOptions(SampleDomains.ALL_OPTIONS);
    UdtValue row = columns.build().newValue();
    assertThat(DomainColumns.read(row, NamedDomain.BLANK)).isEqualTo(NamedDomain.BLANK);

    for (NamedDomain domain : List.of(full, NamedDomain.BLANK)) {
      UdtValue bound = DomainColumns.bind(markers.build().newValue(), domain);
      for (int i = 0; i < bound.size(); i++) {
        row = row.setBytesUnsafe(i, bound.getBytesUnsafe(i));
      }

      assertThat(DomainColumns.read(row, NamedDomain.BLANK)).isEqualTo(domain);
    }
  }
}

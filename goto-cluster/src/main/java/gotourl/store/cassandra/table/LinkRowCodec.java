package gotourl.store.cassandra.table;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.data.UdtValue;
import com.datastax.oss.driver.api.core.type.ListType;
import com.datastax.oss.driver.api.core.type.UserDefinedType;
import gotourl.link.ApplyBase;
import gotourl.link.FetchedTitle;
import gotourl.link.ImportBaseline;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.UnreachableException;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts link versions to and from rows of the table {@code links}. {@link LinkColumns} handles
 * the simple fields.
 */
@SuppressWarnings("CheckReturnValue") // Statement builders are mutable.
record LinkRowCodec(PreparedQuery insert, TagList.Source tags) {

  private static UserDefinedType elementType(Object list) {
    return (UserDefinedType) ((ListType) list).getElementType();
  }

  /**
   * Builds the insert for a version. Default values are omitted to keep rows small.
   *
   * @param ttlSeconds the row's TTL, or 0 for no expiry
   */
  BoundStatement insert(Link link, @Nullable UUID claim, int ttlSeconds) {
    BoundStatementBuilder row =
        insert
            .await()
            .boundStatementBuilder()
            .setInt("domain", link.key().domain())
            .setString("code", link.key().code())
            .setLong("number", link.number())
            .setInt("version", link.version())
            .setUuid("claim", claim)
            .setString("target", link.target())
            .setInstant("created", link.created())
            .setInstant("changed", link.changed())
            .setInt("ttl", ttlSeconds);
    if (link.author() != LinkContent.NO_AUTHOR) {
      row.setInt("author", link.author());
    }
    if (!link.lineage().equals(Lineage.NONE)) {
      row.setByteBuffer("x_lineage", ByteBuffer.wrap(link.lineage().toBytes()));
    }
    write(row, link.settings());
    write(row, link.metadata());
    return LinkColumns.bind(row, link.content()).build();
  }

  private void write(BoundStatementBuilder row, LinkSettings settings) {
    set(row, "disabled", !settings.enabled());
    set(row, "binned", settings.trashed());
    set(row, "x_undone", settings.isUndone());
    settings.password().ifPresent(hash -> row.setString("password", hash.text()));
    if (!settings.rules().isEmpty()) {
      row.setList(
          "rules", settings.rules().texts().stream().map(this::rule).toList(), UdtValue.class);
    }
    settings.movedTo().ifPresent(code -> row.setString("moved_to", code));
  }

  /**
   * Makes an insert that overwrites a version also overwrite the cells in which releases up to
   * 0.8.0 have withheld it. They would otherwise remain after the other cells have expired.
   */
  static BoundStatement overwritingWithheldCells(BoundStatement row, LinkSettings settings) {
    BoundStatement flags =
        row.setBoolean("disabled", !settings.enabled())
            .setBoolean("withheld_enabled", false)
            .setBoolean("withheld_private_domain", false);
    return settings.rules().isEmpty() ? flags : flags.setToNull("withheld_rules");
  }

  private static void set(BoundStatementBuilder row, String column, boolean value) {
    if (value) {
      row.setBoolean(column, true);
    }
  }

  private static void write(BoundStatementBuilder row, LinkMetadata metadata) {
    metadata
        .fetchedTitle()
        .ifPresent(title -> row.setByteBuffer("x_fetched_title", ByteBuffer.wrap(title.toBytes())));
    if (!metadata.baseline().isNone()) {
      row.setByteBuffer("x_import_baseline", ByteBuffer.wrap(metadata.baseline().toBytes()));
    }
    if (!metadata.applyBase().isNone()) {
      row.setByteBuffer("apply_base", ByteBuffer.wrap(metadata.applyBase().toBytes()));
    }
    if (!metadata.tags().isEmpty()) {
      row.setSet("tags", NumberedTagSet.numbers(metadata.tags()), Integer.class);
    }
    if (!metadata.otherCodes().isEmpty()) {
      row.setList("former_codes", metadata.otherCodes(), String.class);
    }
  }

  private UdtValue rule(RuleText rule) {
    UserDefinedType ruleType =
        elementType(insert.await().getVariableDefinitions().get("rules").getType());
    UserDefinedType conditionType =
        elementType(ruleType.getFieldTypes().get(ruleType.firstIndexOf("conditions")));
    List<UdtValue> conditions = new ArrayList<>();
    for (ConditionText condition : rule.conditions()) {
      conditions.add(conditionType.newValue(condition.type(), condition.name(), condition.value()));
    }
    return ruleType
        .newValue()
        .setString("target", rule.target())
        .setList("conditions", conditions, UdtValue.class);
  }

  Link read(Row row) {
    LinkKey key = LinkKey.ofStored(new DomainKey(row.getInt("domain"), false), text(row, "code"));
    Instant created = time(row, "created");
    LinkContent content =
        LinkColumns.read(
            row,
            new LinkContent(
                text(row, "target"), settings(row, key), LinkMetadata.EMPTY, row.getInt("author")));
    return new Link(
            row.getLong("number"),
            row.getInt("version"),
            key,
            content.withMetadata(withTagsAndCodes(row, content.metadata())),
            created,
            time(row, "changed"))
        .withLineage(
            Optional.ofNullable(row.getByteBuffer("x_lineage"))
                .map(Lineage::read)
                .orElse(Lineage.NONE));
  }

  /**
   * Reads the settings that {@link LinkColumns} does not cover. Only releases up to 0.8.0 wrote
   * {@code withheld_enabled} and {@code withheld_rules}.
   */
  private static LinkSettings settings(Row row, LinkKey key) {
    return LinkSettings.NONE
        .withEnabled(!row.getBoolean("disabled") || row.getBoolean("withheld_enabled"))
        .withTrashed(row.getBoolean("binned"))
        .withIsUndone(row.getBoolean("x_undone"))
        .withPassword(Optional.ofNullable(row.getString("password")).map(PasswordHash::new))
        .withRules(rules(row, key))
        .withMovedTo(Optional.ofNullable(row.getString("moved_to")));
  }

  private LinkMetadata withTagsAndCodes(Row row, LinkMetadata simple) {
    Set<Integer> numbers = orEmpty(row.getSet("tags", Integer.class));
    tags.load(numbers);
    LinkMetadata metadata =
        simple
            .withFetchedTitle(
                Optional.ofNullable(row.getByteBuffer("x_fetched_title")).map(FetchedTitle::read))
            .withBaseline(
                Optional.ofNullable(row.getByteBuffer("x_import_baseline"))
                    .map(ImportBaseline::read)
                    .orElse(ImportBaseline.NONE))
            .withApplyBase(
                Optional.ofNullable(row.getByteBuffer("apply_base"))
                    .map(ApplyBase::read)
                    .orElse(ApplyBase.NONE))
            .withTags(NumberedTagSet.of(numbers, tags))
            .withOtherCodes(orEmpty(row.getList("former_codes", String.class)), simple.aliases());
    return numbers.isEmpty() && metadata.equals(LinkMetadata.EMPTY) ? LinkMetadata.EMPTY : metadata;
  }

  private static Rules rules(Row row, LinkKey key) {
    String column = row.isNull("withheld_rules") ? "rules" : "withheld_rules";
    List<UdtValue> stored = orEmpty(row.getList(column, UdtValue.class));
    if (stored.isEmpty()) {
      return Rules.NONE;
    }
    return switch (RulesReader.read(stored.stream().map(LinkRowCodec::rule).toList())) {
      case Rules.Valid(Rules rules) -> rules;
      // Fail the lookup, because ignoring invalid rules could send the visitor to the wrong target.
      case Rules.Invalid _ ->
          throw new UnreachableException(
              "the redirect rules of "
                  + key
                  + " were saved by a newer version of Goto; upgrade this server",
              CassandraSession.RETRY_AFTER);
    };
  }

  private static RuleText rule(UdtValue rule) {
    return new RuleText(
        String.valueOf(rule.getString("target")),
        orEmpty(rule.getList("conditions", UdtValue.class)).stream()
            .map(condition ->
                new ConditionText(
                    String.valueOf(condition.getString("type")),
                    condition.getString("name"),
                    condition.getString("value")))
            .toList());
  }

  private static <T> List<T> orEmpty(@Nullable List<T> list) {
    return list == null ? List.of() : list;
  }

  private static <T> Set<T> orEmpty(@Nullable Set<T> set) {
    return set == null ? Set.of() : set;
  }

  private static String text(Row row, String column) {
    String text = row.getString(column);
    if (text == null) {
      throw new IllegalStateException("a link row has no value in the column " + column);
    }
    return text;
  }

  private static Instant time(Row row, String column) {
    Instant time = row.getInstant(column);
    if (time == null) {
      throw new IllegalStateException("a link row has no value in the column " + column);
    }
    return time;
  }
}

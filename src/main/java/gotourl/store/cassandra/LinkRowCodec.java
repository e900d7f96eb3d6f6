package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.data.UdtValue;
import com.datastax.oss.driver.api.core.type.ListType;
import com.datastax.oss.driver.api.core.type.UserDefinedType;
import gotourl.link.ExtraPath;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.SocialPreview;
import gotourl.link.UnreachableException;
import gotourl.link.code.DomainKey;
import gotourl.link.code.Key;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.url.UrlTemplate;
import gotourl.owner.Owner;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Converts link versions to and from rows of the table {@code links}. */
@SuppressWarnings("CheckReturnValue") // Statement builders are mutable.
final class LinkRowCodec {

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

  private final PreparedQuery insert;
  private final TagList.Source tags;

  LinkRowCodec(PreparedQuery insert, TagList.Source tags) {
    this.insert = insert;
    this.tags = tags;
  }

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
    write(row, link.settings());
    write(row, link.metadata());
    return row.build();
  }

  private void write(BoundStatementBuilder row, LinkSettings settings) {
    boolean withholdsRules = settings.rules().mustBeWithheld();
    set(row, "disabled", !settings.enabled() || settings.mustBeWithheld());
    set(row, "withheld_enabled", settings.enabled() && settings.mustBeWithheld());
    set(row, "withheld_private", settings.isPrivate());
    set(row, "withheld_private_domain", settings.isWithheldForDomain());
    set(row, "binned", settings.trashed());
    settings.validSince().ifPresent(time -> row.setInstant("valid_since", time));
    settings.validUntil().ifPresent(time -> row.setInstant("valid_until", time));
    set(row, "forwards_query", settings.forwardsQuery());
    set(row, "redirect_status", settings.redirectStatus());
    set(row, "cache_seconds", settings.cacheSeconds());
    set(row, "crawlable", settings.crawlable());
    set(row, "max_visits", settings.maxVisits());
    settings.password().ifPresent(hash -> row.setString("password", hash.text()));
    if (!settings.rules().isEmpty()) {
      row.setList(
          withholdsRules ? "withheld_rules" : "rules",
          settings.rules().texts().stream().map(this::rule).toList(),
          UdtValue.class);
    }
    set(row, "web_title", settings.preview().title());
    set(row, "web_description", settings.preview().description());
    set(row, "web_image", settings.preview().image());
    if (settings.extraPath() != ExtraPath.NONE) {
      row.setString("with_extra_path", settings.extraPath().label());
    }
    settings.template().ifPresent(template -> row.setString("with_template", template.text()));
    settings.movedTo().ifPresent(code -> row.setString("moved_to", code));
  }

  private static void set(BoundStatementBuilder row, String column, boolean value) {
    if (value) {
      row.setBoolean(column, true);
    }
  }

  private static void set(BoundStatementBuilder row, String column, int value) {
    if (value != 0) {
      row.setInt(column, value);
    }
  }

  private static void set(BoundStatementBuilder row, String column, String value) {
    if (!value.isEmpty()) {
      row.setString(column, value);
    }
  }

  private static void write(BoundStatementBuilder row, LinkMetadata metadata) {
    set(row, "title", metadata.title());
    set(row, "note", metadata.note());
    set(row, "with_owner", metadata.owner().text());
    if (!metadata.tags().isEmpty()) {
      row.setSet("tags", NumberedTagSet.numbers(metadata.tags()), Integer.class);
    }
    if (metadata.importedVisits() > 0) {
      row.setLong("imported_visits", metadata.importedVisits());
    }
    if (!metadata.otherCodes().isEmpty()) {
      row.setList("former_codes", metadata.otherCodes(), String.class);
    }
    if (!metadata.aliases().isEmpty()) {
      row.setList("with_aliases", metadata.aliases(), String.class);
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
    Key key = Key.ofStored(new DomainKey(row.getInt("domain"), false), text(row, "code"));
    Instant created = time(row, "created");
    return new Link(
        row.getLong("number"),
        row.getInt("version"),
        key,
        new LinkContent(
            text(row, "target"), settings(row, key), metadata(row), row.getInt("author")),
        created,
        time(row, "changed"));
  }

  private LinkSettings settings(Row row, Key key) {
    LinkSettings settings =
        new LinkSettings(
            !row.getBoolean("disabled") || row.getBoolean("withheld_enabled"),
            row.getBoolean("binned"),
            Optional.ofNullable(row.getInstant("valid_since")),
            Optional.ofNullable(row.getInstant("valid_until")),
            row.getBoolean("forwards_query"),
            row.getInt("redirect_status"),
            row.getInt("cache_seconds"),
            row.getBoolean("crawlable"),
            row.getInt("max_visits"),
            Optional.ofNullable(row.getString("password")).map(PasswordHash::new),
            rules(row, key),
            new SocialPreview(
                textOrEmpty(row, "web_title"),
                textOrEmpty(row, "web_description"),
                textOrEmpty(row, "web_image")),
            Optional.ofNullable(row.getString("with_extra_path"))
                .map(ExtraPath::of)
                .orElse(ExtraPath.NONE),
            Optional.ofNullable(row.getString("with_template")).map(UrlTemplate::new),
            row.getBoolean("withheld_private"),
            row.getBoolean("withheld_private_domain"),
            Optional.ofNullable(row.getString("moved_to")));
    return settings.equals(LinkSettings.NONE) ? LinkSettings.NONE : settings;
  }

  private LinkMetadata metadata(Row row) {
    Set<Integer> numbers = orEmpty(row.getSet("tags", Integer.class));
    tags.load(numbers);
    LinkMetadata metadata =
        new LinkMetadata(
                textOrEmpty(row, "title"),
                textOrEmpty(row, "note"),
                NumberedTagSet.of(numbers, tags),
                row.getLong("imported_visits"),
                List.of(),
                List.of(),
                Owner.of(textOrEmpty(row, "with_owner")))
            .withOtherCodes(
                orEmpty(row.getList("former_codes", String.class)),
                orEmpty(row.getList("with_aliases", String.class)));
    return numbers.isEmpty() && metadata.equals(LinkMetadata.EMPTY) ? LinkMetadata.EMPTY : metadata;
  }

  private static Rules rules(Row row, Key key) {
    String column = row.isNull("withheld_rules") ? "rules" : "withheld_rules";
    List<UdtValue> stored = orEmpty(row.getList(column, UdtValue.class));
    if (stored.isEmpty()) {
      return Rules.NONE;
    }
    return switch (Rules.read(stored.stream().map(LinkRowCodec::rule).toList())) {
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

  private static String textOrEmpty(Row row, String column) {
    String text = row.getString(column);
    return text == null ? "" : text;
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

package gotourl.store.cassandra;

import static gotourl.store.cassandra.SnapshotCodec.BOOLEAN;
import static gotourl.store.cassandra.SnapshotCodec.INT;
import static gotourl.store.cassandra.SnapshotCodec.LONG;
import static gotourl.store.cassandra.SnapshotCodec.TEXT;
import static gotourl.store.cassandra.SnapshotCodec.TIME;

import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkField;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.store.cassandra.RedirectSnapshot.SavedLink;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The encoding of a {@link RedirectSnapshot}. New link fields and domain options are appended. */
final class SnapshotFormat {

  private static final List<LinkField> LATER_FIELDS = LinkField.PRIVATE.laterFields();
  private static final int LATER_OPTIONS =
      DomainOption.ALL.getLast().compareTo(DomainOption.ASSET_LINKS);

  /**
   * The version, which each appended value increases. The file is a cache, so others are ignored.
   */
  static final int VERSION = 3 + LATER_FIELDS.size() + LATER_OPTIONS;

  private static final SnapshotCodec<Optional<String>> OPTIONAL_TEXT = TEXT.optional();

  private static final SnapshotCodec<List<ConditionText>> CONDITIONS =
      new SnapshotCodec<ConditionText>(
              (out, condition) -> {
                TEXT.write(out, condition.type());
                OPTIONAL_TEXT.write(out, Optional.ofNullable(condition.name()));
                OPTIONAL_TEXT.write(out, Optional.ofNullable(condition.value()));
              },
              in ->
                  new ConditionText(
                      TEXT.read(in),
                      OPTIONAL_TEXT.read(in).orElse(null),
                      OPTIONAL_TEXT.read(in).orElse(null)))
          .list();

  private static final SnapshotCodec<List<RuleText>> RULE_TEXTS =
      new SnapshotCodec<RuleText>(
              (out, rule) -> {
                TEXT.write(out, rule.target());
                CONDITIONS.write(out, rule.conditions());
              },
              in -> new RuleText(TEXT.read(in), CONDITIONS.read(in)))
          .list();

  private static final SnapshotCodec<Rules> RULES =
      new SnapshotCodec<>(
          (out, rules) -> RULE_TEXTS.write(out, rules.texts()), SnapshotFormat::readRules);

  /** The parts of a link's content that follow its target, in stored order. */
  private static final List<Field<?>> FIELDS =
      Stream.<Stream<Field<?>>>of(
              simple(LinkField.ENABLED),
              setting(BOOLEAN, LinkSettings::trashed, LinkSettings::withTrashed),
              simple(
                  LinkField.VALID_SINCE,
                  LinkField.VALID_UNTIL,
                  LinkField.FORWARD_QUERY,
                  LinkField.REDIRECT_STATUS,
                  LinkField.CACHE_SECONDS,
                  LinkField.CRAWLABLE,
                  LinkField.MAX_VISITS),
              setting(
                  TEXT.map(PasswordHash::new, PasswordHash::text).optional(),
                  LinkSettings::password,
                  LinkSettings::withPassword),
              setting(RULES, LinkSettings::rules, LinkSettings::withRules),
              simple(
                  LinkField.OG_TITLE,
                  LinkField.OG_DESCRIPTION,
                  LinkField.OG_IMAGE,
                  LinkField.EXTRA_PATH),
              Stream.of(optional(LinkField.TEMPLATE, TEXT)),
              simple(LinkField.PRIVATE),
              // Releases up to 0.8.0 noted here whether the link's domain was private.
              setting(BOOLEAN, _ -> false, (settings, _) -> settings),
              setting(OPTIONAL_TEXT, LinkSettings::movedTo, LinkSettings::withMovedTo),
              simple(LinkField.TITLE, LinkField.NOTE, LinkField.IMPORTED_VISITS),
              Stream.of(
                  new Field<>(
                      TEXT.list(),
                      content -> content.metadata().previousCodes(),
                      (content, codes) ->
                          content.withMetadata(content.metadata().withPreviousCodes(codes)))),
              simple(LinkField.ALIASES, LinkField.OWNER),
              LATER_FIELDS.stream().map(SnapshotFormat::field),
              Stream.of(new Field<>(INT, LinkContent::author, LinkContent::withAuthor)))
          .flatMap(fields -> fields)
          .toList();

  private static final SnapshotCodec<List<NamedDomain>> DOMAINS =
      new SnapshotCodec<>(SnapshotFormat::writeDomain, SnapshotFormat::readDomain).list();

  private static final SnapshotCodec<List<Map.Entry<String, String>>> FILES =
      new SnapshotCodec<Map.Entry<String, String>>(
              (out, file) -> {
                TEXT.write(out, file.getKey());
                TEXT.write(out, file.getValue());
              },
              in -> Map.entry(TEXT.read(in), TEXT.read(in)))
          .list();

  private static final SnapshotCodec<List<SavedLink>> LINKS =
      new SnapshotCodec<>(SnapshotFormat::writeLink, SnapshotFormat::readLink).list();

  private record Field<V>(
      SnapshotCodec<V> codec,
      Function<LinkContent, V> getter,
      BiFunction<LinkContent, V, LinkContent> setter) {

    void write(DataOutputStream out, LinkContent content) throws IOException {
      codec.write(out, getter.apply(content));
    }

    /** Calls the setter only for a value that differs from the default, as most do not. */
    LinkContent read(DataInputStream in, LinkContent content) throws IOException {
      V value = codec.read(in);
      return value.equals(getter.apply(content)) ? content : setter.apply(content, value);
    }
  }

  private SnapshotFormat() {}

  private static <V> Stream<Field<?>> setting(
      SnapshotCodec<V> codec,
      Function<LinkSettings, V> getter,
      BiFunction<LinkSettings, V, LinkSettings> setter) {
    return Stream.of(
        new Field<>(
            codec,
            content -> getter.apply(content.settings()),
            (content, value) -> content.withSettings(setter.apply(content.settings(), value))));
  }

  private static Stream<Field<?>> simple(LinkField... attributes) {
    return Stream.of(attributes).map(SnapshotFormat::field);
  }

  private static Field<?> field(LinkField attribute) {
    return switch (attribute.type().kind()) {
      case BOOLEAN -> field(attribute, BOOLEAN, false);
      case INTEGER ->
          field(
              attribute,
              attribute.type().fitsInt() ? INT.map(Integer::longValue, Long::intValue) : LONG,
              0L);
      case LINE, TEXT -> field(attribute, TEXT, "");
      case TIME -> optional(attribute, TIME);
      case LIST -> field(attribute, TEXT.list(), List.of());
      case JSON -> throw new IllegalArgumentException(attribute + " needs its own codec");
    };
  }

  private static <V> Field<V> field(LinkField attribute, SnapshotCodec<V> codec, V unset) {
    return new Field<>(
        codec,
        content -> SnapshotFormat.<V>value(attribute, content).orElse(unset),
        attribute::restore);
  }

  private static <V> Field<Optional<V>> optional(LinkField attribute, SnapshotCodec<V> codec) {
    return new Field<>(
        codec.optional(),
        content -> value(attribute, content),
        (content, value) -> attribute.restore(content, value.orElseThrow()));
  }

  @SuppressWarnings("unchecked") // The attribute's type has selected the codec.
  private static <V> Optional<V> value(LinkField attribute, LinkContent content) {
    return Optional.ofNullable((V) attribute.get(content.settings(), content.metadata()));
  }

  static void write(DataOutputStream out, RedirectSnapshot snapshot) throws IOException {
    TEXT.write(out, snapshot.shareSalt());
    out.writeLong(snapshot.domainsRevision());
    DOMAINS.write(out, snapshot.domains());
    FILES.write(out, List.copyOf(new TreeMap<>(snapshot.certificates()).entrySet()));
    LINKS.write(out, snapshot.links());
  }

  /** Reads a snapshot. The caller must have verified the checksum. */
  static RedirectSnapshot read(DataInputStream in) throws IOException {
    return new RedirectSnapshot(
        TEXT.read(in),
        in.readLong(),
        DOMAINS.read(in),
        FILES.read(in).stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
        LINKS.read(in));
  }

  private static void writeDomain(DataOutputStream out, NamedDomain domain) throws IOException {
    out.writeInt(domain.number());
    out.writeBoolean(domain.domain().foldsCase());
    TEXT.write(out, domain.name());
    for (DomainOption option : DomainOption.ALL) {
      if (option.isBoolean()) {
        out.writeBoolean(option.isSet(domain));
      } else {
        OPTIONAL_TEXT.write(out, Optional.ofNullable((String) option.get(domain)));
      }
    }
  }

  private static NamedDomain readDomain(DataInputStream in) throws IOException {
    NamedDomain domain =
        new NamedDomain(
            new DomainKey(in.readInt(), in.readBoolean()), TEXT.read(in), Fallbacks.NONE);
    for (DomainOption option : DomainOption.ALL) {
      domain =
          option.set(
              domain, option.isBoolean() ? BOOLEAN.read(in) : OPTIONAL_TEXT.read(in).orElse(null));
    }
    return domain;
  }

  private static void writeLink(DataOutputStream out, SavedLink saved) throws IOException {
    Link link = saved.link();
    out.writeLong(link.number());
    out.writeInt(link.version());
    out.writeInt(link.key().domain());
    TEXT.write(out, link.key().code());
    TEXT.write(out, link.target());
    for (Field<?> field : FIELDS) {
      field.write(out, link.content());
    }
    TIME.write(out, link.created());
    TIME.write(out, link.changed());
    out.writeLong(link.lineage().first()); // Redirects need no more of the lineage.
    INT.list().write(out, saved.tags().stream().sorted().toList());
  }

  private static SavedLink readLink(DataInputStream in) throws IOException {
    long number = in.readLong();
    int version = in.readInt();
    LinkKey key = LinkKey.ofStored(new DomainKey(in.readInt(), false), TEXT.read(in));
    LinkContent content = LinkContent.to(TEXT.read(in));
    for (Field<?> field : FIELDS) {
      content = field.read(in, content);
    }
    Link link =
        new Link(number, version, key, content, TIME.read(in), TIME.read(in))
            .withLineage(new Lineage(in.readLong(), List.of(), List.of()));
    return new SavedLink(link, Set.copyOf(INT.list().read(in)));
  }

  private static Rules readRules(DataInputStream in) throws IOException {
    List<RuleText> texts = RULE_TEXTS.read(in);
    if (texts.isEmpty()) {
      return Rules.NONE;
    }
    if (RulesReader.read(texts) instanceof Rules.Valid(Rules rules)) {
      return rules;
    }
    throw new IOException("it contains redirect rules from a newer version of Goto");
  }
}

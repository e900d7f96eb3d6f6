package gotourl.cli.apply;

import static java.util.stream.Collectors.joining;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.LinkState;
import gotourl.link.ListRequest;
import gotourl.link.TagName;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainOption;
import gotourl.link.field.LinkField;
import gotourl.text.Plural;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The server's links with one tag, including those in the trash, and their domains. It keeps only
 * what matching them with entries needs.
 */
final class TaggedLinks {

  /**
   * A link with its codes.
   *
   * @param externalId empty if it has none
   * @param protection present if it has a password, is private or is in the trash
   */
  record Stored(
      FullCode code,
      List<FullCode> aliases,
      List<FullCode> previousCodes,
      String externalId,
      boolean isInTrash,
      Optional<Protection> protection) {}

  /** What keeps visitors from a destination. */
  record Protection(String longUrl, boolean hasPassword, boolean isPrivate) {
    static final Protection NONE = new Protection("", false, false);

    boolean exists() {
      return hasPassword || isPrivate;
    }
  }

  /** The options of a domain that decide how its links are stored. */
  record Domain(
      String name,
      DomainKey key,
      boolean ignoresSeparators,
      boolean isPrivate,
      String defaultExtraPath) {}

  /** The limit on links with the tag. It leaves room for a whole file in the trash. */
  private static final int MAX_LINKS = 2 * LinkListFile.MAX_LINKS;

  private static final String PRIVATE_DOMAIN = "privateDomain";

  private static final List<LinkField> FIELDS =
      List.of(
          LinkField.SHORT_CODE,
          LinkField.DOMAIN,
          LinkField.ALIASES,
          LinkField.FORMER_CODES,
          LinkField.EXTERNAL_ID,
          LinkField.STATE,
          LinkField.MOVED_TO,
          LinkField.LONG_URL,
          LinkField.HAS_PASSWORD,
          LinkField.PRIVATE);

  private final ApiClient api;
  private final Map<FullCode, Stored> links = new LinkedHashMap<>();

  /** The link of each alias and previous code. */
  private final Map<FullCode, Stored> holders = new HashMap<>();

  private final Map<String, List<Stored>> externalIds = new HashMap<>();
  private final Map<String, Optional<Domain>> domains = new HashMap<>();

  TaggedLinks(ApiClient api) {
    this.api = api;
  }

  static TaggedLinks read(ApiClient api, TagName tag) throws CommandException {
    TaggedLinks tagged = new TaggedLinks(api);
    list(
        api,
        tag,
        FIELDS,
        PRIVATE_DOMAIN,
        json -> {
          if (json.get(LinkField.MOVED_TO.label()) == null) {
            tagged.add(json);
          }
          if (tagged.links.size() > MAX_LINKS) {
            throw new CommandException(
                "more than %s have the tag, including the trash; split the links by tag"
                    .formatted(Plural.of(MAX_LINKS, "link")));
          }
        });
    return tagged;
  }

  interface RowReader {
    void read(Map<String, @Nullable Object> json) throws CommandException;
  }

  /** Lists some fields of the links, aliases and previous codes with the tag, oldest first. */
  static void list(
      ApiClient api, TagName tag, List<LinkField> fields, String otherField, RowReader reader)
      throws CommandException {
    Map<String, List<String>> query =
        Map.of(
            "tag", List.of(tag.text()),
            "order", List.of("oldest"),
            "groupCodes", List.of("false"),
            "fields",
                List.of(
                    fields.stream()
                        .map(LinkField::label)
                        .collect(joining(",", otherField + ",", ""))),
            "state",
                List.of(Stream.of(LinkState.values()).map(LinkState::label).collect(joining(","))));
    var _ =
        api.readPages(
            "links",
            "links",
            query,
            ListRequest.MAX_LIMIT,
            Integer.MAX_VALUE,
            page -> {
              for (Map<String, @Nullable Object> json : page.list("links")) {
                reader.read(json);
              }
            });
  }

  static boolean isInTrash(Map<String, @Nullable Object> json) {
    return PlanItem.BINNED.equals(json.get(LinkField.STATE.label()));
  }

  private void add(Map<String, @Nullable Object> json) {
    FullCode code = FullCode.of(json);
    Protection protection =
        new Protection(
            JsonTree.text(json, LinkField.LONG_URL.label()),
            isTrue(json, LinkField.HAS_PASSWORD.label()),
            isTrue(json, LinkField.PRIVATE.label()) || isTrue(json, PRIVATE_DOMAIN));
    Stored link =
        new Stored(
            code,
            code.others(json.get(LinkField.ALIASES.label())),
            code.others(json.get(LinkField.FORMER_CODES.label())),
            JsonTree.text(json, LinkField.EXTERNAL_ID.label()),
            isInTrash(json),
            Optional.of(protection).filter(it -> it.exists() || isInTrash(json)));
    links.put(code, link);
    if (!link.externalId.isEmpty()) {
      externalIds.merge(
          link.externalId,
          List.of(link),
          (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
    }
    link.aliases.forEach(alias -> holders.put(alias, link));
    link.previousCodes.forEach(previous -> holders.put(previous, link));
  }

  private static boolean isTrue(Map<String, @Nullable Object> json, String name) {
    return Boolean.TRUE.equals(json.get(name));
  }

  /** Returns the links, oldest first. */
  Collection<Stored> all() {
    return links.values();
  }

  /** Returns the link whose current code this is. */
  Optional<Stored> link(FullCode code) {
    return Optional.ofNullable(links.get(code));
  }

  /** Returns the link whose alias or previous code this is. */
  Optional<Stored> holder(FullCode code) {
    return Optional.ofNullable(holders.get(code));
  }

  /** Returns the links that have the ID, of which each domain has at most one. */
  List<Stored> withExternalId(String id) {
    return externalIds.getOrDefault(id, List.of());
  }

  boolean hasCode(FullCode code) {
    return links.containsKey(code) || holders.containsKey(code);
  }

  /** Finds a domain by any name that the server accepts for it. */
  Optional<Domain> domain(String name) throws CommandException {
    Optional<Domain> domain = domains.get(name);
    if (domain == null) {
      Optional<HttpReply> reply =
          name.isEmpty() ? Optional.empty() : api.find("domains/" + ApiClient.segment(name), 404);
      domain = reply.isEmpty() ? Optional.empty() : Optional.of(domain(reply.get().object()));
      domains.put(name, domain);
    }
    return domain;
  }

  private static Domain domain(Map<String, @Nullable Object> json) {
    return new Domain(
        JsonTree.text(json, "name"),
        DomainKey.ofDefault(Boolean.FALSE.equals(json.get("caseSensitive"))),
        isTrue(json, DomainOption.IGNORE_SEPARATORS.label()),
        isTrue(json, "private"),
        JsonTree.text(json, DomainOption.DEFAULT_EXTRA_PATH.label()));
  }
}

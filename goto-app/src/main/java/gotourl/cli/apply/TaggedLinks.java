package gotourl.cli.apply;

import static java.util.stream.Collectors.joining;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.ListRequest;
import gotourl.link.TagName;
import gotourl.link.code.CodeReference;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainOption;
import gotourl.link.field.LinkField;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The server's links with one tag, including those in the trash, and their domains. */
final class TaggedLinks {
  /** A link, an alias or a previous code, with the fields that the API has returned. */
  record Stored(FullCode code, Map<String, @Nullable Object> json) {
    @Nullable Object get(LinkField field) {
      return json.get(field.label());
    }

    List<String> texts(LinkField field) {
      return get(field) instanceof List<?> items
          ? items.stream().map(String::valueOf).toList()
          : List.of();
    }

    boolean isInTrash() {
      return "binned".equals(get(LinkField.STATE));
    }

    /** Returns the title, or null if it was fetched. */
    @Nullable Object typedTitle() {
      return json.containsKey(TITLE_FETCHED) ? null : get(LinkField.TITLE);
    }

    List<FullCode> aliases() {
      return codes(LinkField.ALIASES);
    }

    List<FullCode> previousCodes() {
      boolean hasMoved = get(LinkField.ALL_FORMER_CODES) != null;
      return codes(hasMoved ? LinkField.ALL_FORMER_CODES : LinkField.FORMER_CODES);
    }

    private List<FullCode> codes(LinkField field) {
      return texts(field).stream()
          .map(CodeReference::parse)
          .map(other -> new FullCode(other.domain().orElse(code.domain()), other.code()))
          .toList();
    }
  }

  /** The options of a domain that decide how its links are stored. */
  record Domain(String name, DomainKey key, boolean ignoresSeparators, String defaultExtraPath) {
    /** Returns the {@code extraPath} that a new link gets if it has none. */
    String extraPath(String target, List<FullCode> codes) {
      boolean takesPaths =
          target.matches("https?://.*") && codes.stream().noneMatch(TaggedLinks::isTooDeepForPaths);
      return takesPaths && !defaultExtraPath.isEmpty() ? defaultExtraPath : "none";
    }
  }

  private static final String TITLE_FETCHED = "titleFetched";

  private final ApiClient api;
  private final TagName tag;
  private final Map<FullCode, Stored> links = new LinkedHashMap<>();

  /** The link of each alias and previous code. */
  private final Map<FullCode, Stored> holders = new HashMap<>();

  /** The aliases and previous codes that are disabled or in the trash on their own. */
  private final Map<FullCode, Stored> inactive = new HashMap<>();

  private final Map<List<String>, Stored> externalIds = new HashMap<>();
  private final Map<String, Optional<Domain>> domains = new HashMap<>();
  private final Map<String, List<String>> owners = new HashMap<>();

  private TaggedLinks(ApiClient api, TagName tag) {
    this.api = api;
    this.tag = tag;
  }

  static TaggedLinks read(ApiClient api, TagName tag) throws CommandException {
    TaggedLinks tagged = new TaggedLinks(api, tag);
    Stream<String> fields =
        Stream.concat(
            LinkField.ALL.stream()
                .filter(field -> !field.access().isWriteOnly() && field != LinkField.CLICKS)
                .map(LinkField::label),
            Stream.of(TITLE_FETCHED));
    tagged.list(
        fields, Map.of(), Integer.MAX_VALUE, page -> page.list("links").forEach(tagged::add));
    return tagged;
  }

  private void list(
      Stream<String> fields,
      Map<String, List<String>> filters,
      int limit,
      ApiClient.PageReader reader)
      throws CommandException {
    Map<String, List<String>> query = new HashMap<>(filters);
    query.put("tag", List.of(tag.text()));
    query.put("order", List.of("oldest"));
    query.put("groupCodes", List.of(Boolean.toString(!filters.isEmpty())));
    query.put("fields", List.of(fields.collect(joining(","))));
    query.put(
        "state",
        List.of(Stream.of(LinkState.values()).map(LinkState::label).collect(joining(","))));
    var _ = api.readPages("links", "links", query, ListRequest.MAX_LIMIT, limit, reader);
  }

  private void add(Map<String, @Nullable Object> json) {
    Object domain = Objects.requireNonNullElse(json.get("domain"), DomainKey.DEFAULT_NAME);
    Stored row =
        new Stored(new FullCode(domain.toString(), JsonTree.text(json, "shortCode")), json);
    if (row.get(LinkField.MOVED_TO) == null) {
      links.put(row.code, row);
      if (row.get(LinkField.EXTERNAL_ID) instanceof String id) {
        externalIds.put(List.of(row.code.domain(), id), row);
      }
      row.aliases().forEach(code -> holders.put(code, row));
      row.previousCodes().forEach(code -> holders.put(code, row));
    } else if (row.isInTrash() || Boolean.FALSE.equals(row.get(LinkField.ENABLED))) {
      inactive.put(row.code, row);
    }
  }

  static boolean isTooDeepForPaths(FullCode code) {
    return LinkSettings.NONE
        .withExtraPath(LinkSettings.ExtraPath.APPEND)
        .isTooDeepForPaths(code.code());
  }

  TagName tag() {
    return tag;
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

  Optional<Stored> withExternalId(String domain, @Nullable Object id) {
    return Optional.ofNullable(externalIds.get(List.of(domain, JsonTree.display(id))));
  }

  boolean hasCode(FullCode code) {
    return links.containsKey(code) || holders.containsKey(code);
  }

  /** Returns an alias or previous code if it is disabled or in the trash on its own. */
  Optional<Stored> inactive(FullCode code) {
    return Optional.ofNullable(inactive.get(code));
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
        Boolean.TRUE.equals(json.get(DomainOption.IGNORE_SEPARATORS.label())),
        JsonTree.text(json, DomainOption.DEFAULT_EXTRA_PATH.label()));
  }

  /** Returns whether the link has this owner. The list's filter resolves an email or "me". */
  boolean isOwner(String name, Stored link) throws CommandException {
    List<String> known = owners.get(name);
    if (known == null) {
      List<String> found = new ArrayList<>();
      try {
        list(
            Stream.of(LinkField.OWNER.label()),
            Map.of("owner", List.of(name)),
            1,
            page -> page.list("links").forEach(row -> found.add(JsonTree.text(row, "owner"))));
      } catch (CommandException e) {
        // The dry run reports an invalid owner with its line.
        if (e.httpStatus() != 400 && e.httpStatus() != 422) {
          throw e;
        }
      }
      owners.put(name, found);
      known = found;
    }
    return known.contains(JsonTree.display(link.get(LinkField.OWNER)));
  }
}

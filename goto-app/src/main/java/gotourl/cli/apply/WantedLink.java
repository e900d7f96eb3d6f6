package gotourl.cli.apply;

import static gotourl.link.field.LinkField.ALIASES;
import static gotourl.link.field.LinkField.DOMAIN;
import static gotourl.link.field.LinkField.EXTRA_PATH;
import static gotourl.link.field.LinkField.LONG_URL;
import static gotourl.link.field.LinkField.OWNER;
import static gotourl.link.field.LinkField.PASSWORD;
import static gotourl.link.field.LinkField.PRIVATE;
import static gotourl.link.field.LinkField.SHORT_CODE;
import static gotourl.link.field.LinkField.TAGS;
import static gotourl.link.field.LinkField.TEMPLATE;

import gotourl.cli.apply.LinkListFile.Entry;
import gotourl.cli.apply.TaggedLinks.Domain;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.LinkSettings;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.transfer.model.QuotedText;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the file, with its codes normalized and its omitted fields filled in.
 *
 * @param values the JSON values other than the codes. Null is the default, and a field that is
 *     absent stays as it is.
 */
record WantedLink(
    Entry entry,
    Domain domain,
    FullCode code,
    List<FullCode> aliases,
    Map<LinkField, @Nullable Object> values) {

  /** The fields that stay if the file omits them. */
  private static final Set<LinkField> KEPT = Set.of(PASSWORD, PRIVATE, OWNER);

  /** Returns the link, or reports why the entry does not name one. */
  static Optional<WantedLink> of(Entry entry, TaggedLinks server, LineErrors errors)
      throws CommandException {
    Map<LinkField, @Nullable Object> values = new EnumMap<>(LinkField.class);
    LinkListFile.FIELDS.stream()
        .filter(field -> !KEPT.contains(field))
        .forEach(f -> values.put(f, null));
    values.putAll(entry.values());
    for (LinkField field : List.of(SHORT_CODE, LONG_URL)) {
      if (!(values.get(field) instanceof String)) {
        errors.add(entry.line(field), field.label() + " is required, and must be text");
        return Optional.empty();
      }
    }
    String name =
        JsonTree.display(Objects.requireNonNullElse(values.remove(DOMAIN), DomainKey.DEFAULT_NAME));
    Domain domain = server.domain(name).orElse(null);
    if (domain == null) {
      errors.add(
          entry.line(DOMAIN),
          "domain %s is not one of your domains; \"goto domains\" lists them"
              .formatted(QuotedText.of(name)));
      return Optional.empty();
    }
    if (!(Objects.requireNonNullElse(values.remove(ALIASES), List.of()) instanceof List<?> aliases)
        || aliases.size() > ALIASES.type().max()
        || !aliases.stream().allMatch(String.class::isInstance)) {
      errors.add(
          entry.line(ALIASES),
          "aliases must be a list of at most %d short codes, such as [a, b]"
              .formatted(ALIASES.type().max()));
      return Optional.empty();
    }
    List<FullCode> codes = new ArrayList<>();
    for (Object text :
        Stream.concat(Stream.ofNullable(values.remove(SHORT_CODE)), aliases.stream()).toList()) {
      FullCode code = new FullCode(domain.name(), String.valueOf(text));
      switch (LinkKey.parse(domain.key(), code.code())) {
        case LinkKey.Valid(LinkKey key) -> codes.add(new FullCode(domain.name(), key.code()));
        // A stored code can be older than the rule that it breaks.
        case LinkKey.Invalid _ when server.hasCode(code) -> codes.add(code);
        case LinkKey.Invalid(LinkKey.Fault fault) -> {
          errors.add(
              entry.line(codes.isEmpty() ? SHORT_CODE : ALIASES),
              QuotedText.code(code.code()) + " is not allowed: " + fault.message());
          return Optional.empty();
        }
      }
    }
    if (Objects.requireNonNullElse(values.get(TAGS), List.of()) instanceof List<?> tags) {
      values.put(
          TAGS, Stream.concat(tags.stream(), Stream.of(server.tag().text())).distinct().toList());
    }
    if (values.get(EXTRA_PATH) == null) {
      String target = StoredValues.target(JsonTree.display(values.get(LONG_URL)));
      values.put(EXTRA_PATH, domain.extraPath(target, codes));
    }
    if (values.containsKey(OWNER) && values.get(OWNER) == null) {
      values.put(OWNER, "none"); // A new link with a null owner would belong to its creator.
    }
    // A dry run cannot check a code that another link has yet to give up.
    if (TaggedLinks.isTooDeepForPaths(codes.getFirst())
        && server.hasCode(codes.getFirst())
        && server.link(codes.getFirst()).isEmpty()
        && (values.get(TEMPLATE) != null || !"none".equals(values.get(EXTRA_PATH)))) {
      errors.add(
          entry.line(SHORT_CODE),
          "shortCode must have at most %d segments if the link has a template or extraPath"
              .formatted(LinkSettings.MAX_PREFIX_SEGMENTS));
    }
    return Optional.of(
        new WantedLink(entry, domain, codes.getFirst(), codes.subList(1, codes.size()), values));
  }

  /** Returns the short code, followed by the aliases. */
  List<FullCode> codes() {
    return Stream.concat(Stream.of(code), aliases.stream()).toList();
  }

  int line(FullCode one) {
    return entry.line(one.equals(code) ? SHORT_CODE : ALIASES);
  }
}

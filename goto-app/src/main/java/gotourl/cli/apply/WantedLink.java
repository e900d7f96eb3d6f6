package gotourl.cli.apply;

import static gotourl.link.field.LinkField.ALIASES;
import static gotourl.link.field.LinkField.DOMAIN;
import static gotourl.link.field.LinkField.EXTERNAL_ID;
import static gotourl.link.field.LinkField.SHORT_CODE;

import gotourl.cli.apply.LineErrors.Place;
import gotourl.cli.apply.LinkListFile.Entry;
import gotourl.cli.apply.TaggedLinks.Domain;
import gotourl.cli.apply.TaggedLinks.Protection;
import gotourl.console.CommandException;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.transfer.model.QuotedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the file, with its codes normalized. The server reads its other values.
 *
 * @param externalId empty if it has none
 */
record WantedLink(
    Entry entry, Domain domain, FullCode code, List<FullCode> aliases, String externalId) {

  /** Returns the link, or reports why the entry does not name one. */
  static Optional<WantedLink> of(Entry entry, TaggedLinks server, LineErrors errors)
      throws CommandException {
    Map<String, @Nullable Object> values = JsonReader.object(entry.text()).orElseThrow();
    for (LinkField field : List.of(SHORT_CODE, LinkField.LONG_URL)) {
      if (!(values.get(field.label()) instanceof String)) {
        errors.add(entry.place(field), field.label() + " is required, and must be text");
        return Optional.empty();
      }
    }
    String name =
        JsonTree.display(
            Objects.requireNonNullElse(values.get(DOMAIN.label()), DomainKey.DEFAULT_NAME));
    Domain domain = server.domain(name).orElse(null);
    if (domain == null) {
      errors.add(
          entry.place(DOMAIN),
          "domain %s is not one of your domains; \"goto domains\" lists them"
              .formatted(QuotedText.of(name)));
      return Optional.empty();
    }
    if (!(Objects.requireNonNullElse(values.get(ALIASES.label()), List.of())
            instanceof List<?> aliases)
        || aliases.size() > ALIASES.type().max()
        || !aliases.stream().allMatch(String.class::isInstance)) {
      errors.add(
          entry.place(ALIASES),
          "aliases must be a list of at most %d short codes, such as [a, b]"
              .formatted(ALIASES.type().max()));
      return Optional.empty();
    }
    List<FullCode> codes = new ArrayList<>();
    for (Object text :
        Stream.concat(Stream.ofNullable(values.get(SHORT_CODE.label())), aliases.stream())
            .toList()) {
      FullCode code = new FullCode(domain.name(), String.valueOf(text));
      switch (LinkKey.parse(domain.key(), code.code())) {
        case LinkKey.Valid(LinkKey key) -> codes.add(new FullCode(domain.name(), key.code()));
        // A stored code can be older than the rule that it breaks.
        case LinkKey.Invalid _ when server.hasCode(code) -> codes.add(code);
        case LinkKey.Invalid(LinkKey.Fault fault) -> {
          errors.add(
              entry.place(codes.isEmpty() ? SHORT_CODE : ALIASES),
              QuotedText.code(code.code()) + " is not allowed: " + fault.message());
          return Optional.empty();
        }
      }
    }
    FullCode code = codes.removeFirst();
    return Optional.of(
        new WantedLink(
            entry, domain, code, List.copyOf(codes), JsonTree.text(values, EXTERNAL_ID.label())));
  }

  /** Returns the short code, followed by the aliases. */
  List<FullCode> codes() {
    return Stream.concat(Stream.of(code), aliases.stream()).toList();
  }

  Place place(FullCode one) {
    return entry.place(one.equals(code) ? SHORT_CODE : ALIASES);
  }

  /** Returns a field that the entry must state, because its own link lacks that protection. */
  Optional<LinkField> omitted(Protection other, Protection own) {
    return Stream.of(LinkField.PASSWORD, LinkField.PRIVATE)
        .filter(field ->
            field == LinkField.PASSWORD
                ? other.hasPassword() && !own.hasPassword()
                : other.isPrivate() && !own.isPrivate() && !domain.isPrivate())
        .filter(field -> !entry.has(field))
        .findFirst();
  }
}

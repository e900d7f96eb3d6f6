package gotourl.webhook;

import gotourl.access.CredentialLimits;
import gotourl.json.JsonField;
import gotourl.json.JsonTree;
import gotourl.json.Timestamp;
import gotourl.link.Link;
import gotourl.link.LinkState;
import gotourl.link.TagName;
import gotourl.link.code.CodeReference;
import gotourl.link.code.DomainKey;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkValues;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One version of a link, as events show it.
 *
 * @param fields the link's fields as in the API, except for its rules and clicks
 */
record LinkSnapshot(long number, Map<String, @Nullable Object> fields) {
  /** The fields that differ between any two versions, or that change without a new version. */
  private static final Set<String> INCIDENTAL =
      Stream.of(LinkField.VERSION, LinkField.AUTHOR, LinkField.CHANGED_AT, LinkField.VISITS_COUNTED)
          .map(LinkField::label)
          .collect(Collectors.toUnmodifiableSet());

  private static final JsonField<List<String>> TAGS = StoredFields.texts(LinkField.TAGS.label());

  private static final JsonField<List<String>> FORMER_CODES =
      StoredFields.texts(LinkField.FORMER_CODES.label());

  /**
   * Reads a stored event. Releases up to 0.9.0 listed the codes of all domains in another field.
   */
  static LinkSnapshot ofStored(long number, Map<String, @Nullable Object> stored) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(stored);
    Optional.ofNullable(fields.remove("allFormerCodes"))
        .ifPresent(codes -> fields.put(FORMER_CODES.name(), codes));
    return new LinkSnapshot(number, fields);
  }

  static LinkSnapshot of(Link link, LinkValues values) {
    Map<String, @Nullable Object> fields =
        LinkedHashMap.newLinkedHashMap(WebhookEventType.LINK_FIELDS.size());
    for (LinkField field : WebhookEventType.LINK_FIELDS) {
      Object value = values.get(field, link);
      fields.put(field.label(), value instanceof Instant time ? Timestamp.of(time) : value);
    }
    return new LinkSnapshot(link.number(), fields);
  }

  long version() {
    return Long.parseLong(text(LinkField.VERSION));
  }

  String code() {
    return text(LinkField.SHORT_CODE);
  }

  String domain() {
    String domain = text(LinkField.DOMAIN);
    return domain.isEmpty() ? DomainKey.DEFAULT_NAME : domain;
  }

  boolean isTrashed() {
    return text(LinkField.STATE).equals(LinkState.BINNED.label());
  }

  /** Returns a text that no other version of any link has, even on another server. */
  String identity() {
    return String.join(
        " ",
        text(LinkField.SHORT_URL),
        Long.toString(number),
        text(LinkField.VERSION),
        text(LinkField.CHANGED_AT));
  }

  /** Returns this version as an API key for these domains sees it, or empty if it is hidden. */
  Optional<LinkSnapshot> within(Set<String> domains) {
    CredentialLimits limits = CredentialLimits.ofDomains(domains);
    if (!limits.allowsDomain(domain())) {
      return Optional.empty();
    }
    Map<String, @Nullable Object> visible = new LinkedHashMap<>(fields);
    visible.put(
        FORMER_CODES.name(),
        FORMER_CODES.in(fields).stream()
            .filter(
                code -> limits.allowsDomain(CodeReference.parse(code).domain().orElse(domain())))
            .toList());
    return Optional.of(new LinkSnapshot(number, visible));
  }

  boolean passes(WebhookSettings settings) {
    return settings.matches(domain(), TAGS.in(fields).stream().map(TagName::ofStored).toList());
  }

  /** Returns the fields of this version that a later one has changed. */
  Map<String, @Nullable Object> changedBy(LinkSnapshot later) {
    Map<String, @Nullable Object> changed = new LinkedHashMap<>();
    fields.forEach((name, value) -> {
      // Comparing the JSON treats a number that was read from the log like any other.
      if (!INCIDENTAL.contains(name)
          && !Objects.equals(value, later.fields.get(name))
          && !JsonTree.write(value).equals(JsonTree.write(later.fields.get(name)))) {
        changed.put(name, value);
      }
    });
    return changed;
  }

  private String text(LinkField field) {
    return JsonTree.text(fields, field.label());
  }
}

package gotourl.api.link;

import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;
import static gotourl.link.field.LinkField.ALIASES;
import static gotourl.link.field.LinkField.HAS_PASSWORD;
import static gotourl.link.field.LinkField.PASSWORD;
import static gotourl.link.field.LinkField.SHORT_CODE;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.link.LinkJson.Purpose;
import gotourl.api.message.ApiException;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.ValueJson;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.link.DomainRules;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.PasswordHash;
import gotourl.link.TagName;
import gotourl.link.apply.ApplyEntry;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.service.Passwords;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads one entry of the file of {@code goto apply}, and turns it into stored values. */
final class ApplyEntryReader {

  static final JsonObject<ApplyEntryReader> ENTRY = entry().named("ApplyEntry");

  /** Stands for a new password in a plan, which saves nothing and so need not hash it. */
  private static final PasswordHash UNHASHED = new PasswordHash("pbkdf2-sha256$");

  private final CallerAccess access;
  private final FieldValidation rules;
  private final Optional<Link> link;
  private final LinkInput input = new LinkInput();
  private final Set<LinkField> omitted = EnumSet.copyOf(ApplyEntry.OPTIONAL);
  private String code = "";
  private List<String> aliases = List.of();
  private boolean needsPassword;

  private ApplyEntryReader(CallerAccess access, Passwords passwords, Optional<Link> link) {
    this.access = access;
    this.rules = new FieldValidation(access, passwords, link.map(Link::key).orElse(null));
    this.link = link;
  }

  private static JsonObject<ApplyEntryReader> entry() {
    JsonObject<ApplyEntryReader> entry = new JsonObject<>();
    for (LinkField field : ApplyEntry.FIELDS) {
      JsonField<Optional<Object>> input =
          field == HAS_PASSWORD
              ? JsonField.of(
                      field.label(),
                      FLAG.readBy(Optional::ofNullable),
                      "True if the link must have a password, which the entry need not state.")
                  .ignoringNull()
              : LinkJson.input(field, Purpose.CREATE);
      entry =
          entry.input(
              field == SHORT_CODE
                  ? new JsonField<>(input.name(), TEXT.readBy(Optional::ofNullable), true, false)
                  : input,
              (reader, json) -> reader.set(field, json.orElse(null)));
    }
    return entry;
  }

  /** Reads an entry, and gives it the file's tag. The link is empty for a new one. */
  static ApplyEntryReader read(
      Map<String, @Nullable Object> json,
      TagName tag,
      Optional<Link> link,
      CallerAccess access,
      Passwords passwords)
      throws ApiException {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(json);
    if (Objects.requireNonNullElse(json.get(LinkField.TAGS.label()), List.of())
        instanceof List<?> tags) {
      fields.put(
          LinkField.TAGS.label(), Stream.concat(tags.stream(), Stream.of(tag.text())).toList());
    }
    FieldErrors faults = new FieldErrors();
    ApplyEntryReader reader =
        ENTRY.read(fields, new ApplyEntryReader(access, passwords, link), faults);
    reader.omitted.removeIf(field -> json.containsKey(field.label()));
    reader.code = reader.normalized(SHORT_CODE, reader.code, faults);
    reader.aliases =
        reader.aliases.stream().map(alias -> reader.normalized(ALIASES, alias, faults)).toList();
    faults.throwIfAny();
    reader.complete(faults);
    faults.throwIfAny();
    return reader;
  }

  private void set(LinkField field, @Nullable Object json) throws InvalidValueException {
    switch (field) {
      case SHORT_CODE -> code = TEXT.parse(json);
      case ALIASES -> {
        aliases = ValueJson.strings(json);
        ValueJson.check(field.type(), aliases);
      }
      case HAS_PASSWORD -> {
        needsPassword = FLAG.parse(json);
        if (!needsPassword) {
          throw InvalidValueException.value(
              "must be true; to remove a password, set password to null");
        }
      }
      default ->
          LinkJson.apply(field, json, new LinkJson.Reading(input, rules, new OwnerText(access)));
    }
  }

  /** A code that the link already has stays valid, even if a new link could not get it. */
  private String normalized(LinkField field, String text, FieldErrors faults) {
    return switch (LinkKey.parse(domain(), text)) {
      case LinkKey.Valid(LinkKey key) -> key.code();
      case LinkKey.Invalid(LinkKey.Fault fault) -> {
        if (link.stream()
            .flatMap(Link::allKeys)
            .noneMatch(LinkKey.ofStored(domain(), text)::equals)) {
          FieldValidation.refused(fault).addTo(field.label(), faults);
        }
        yield text;
      }
    };
  }

  /** Fills in the defaults, and checks the fields against each other. */
  private void complete(FieldErrors faults) {
    input.draft = ALIASES.restore(input.patch.applyTo(input.draft), aliases);
    if (!input.patch.fields().contains(LinkField.EXTRA_PATH)) {
      List<String> codes = Stream.concat(Stream.of(code), aliases.stream()).toList();
      input.draft =
          DomainRules.withDefaultExtraPath(
              access.links().domains().current(), domain(), input.draft, codes);
    }
    if (input.draft.settings().endsBeforeItBegins()) {
      LinkJson.addTimeFaults(faults);
    }
    if (input.draft.settings().isTooDeepForPaths(code)) {
      faults.add(FieldError.value(SHORT_CODE.label(), LinkJson.TOO_DEEP));
    }
    if (needsPassword && !statesPassword() && (link.isEmpty() || !omitted.contains(PASSWORD))) {
      faults.add(
          FieldError.value(
              HAS_PASSWORD.label(),
              "is true, but the link would have no password; set password, or create the link elsewhere and give it the tag"));
    }
  }

  DomainKey domain() {
    return Objects.requireNonNullElse(input.domain, access.links().domain());
  }

  boolean statesPassword() {
    return input.password != null;
  }

  /** Returns whether the entry says that its link has a password, without stating it. */
  boolean expectsPassword() {
    return needsPassword && !statesPassword();
  }

  /** Returns the entry as if it did not state a password. */
  ApplyEntry entryWithoutPassword() {
    Set<LinkField> unknown = EnumSet.of(PASSWORD);
    unknown.addAll(omitted);
    return new ApplyEntry(LinkKey.ofStored(domain(), code), input.draft, unknown);
  }

  /**
   * Returns the entry. Blocks if it has a password.
   *
   * @param known the hashes that the password gets if it matches one
   */
  ApplyEntry entry(List<PasswordHash> known, boolean isDryRun) throws ApiException {
    LinkContent content =
        input.password == null
            ? input.draft
            : PASSWORD.restore(input.draft, hash(input.password, known, isDryRun));
    return new ApplyEntry(LinkKey.ofStored(domain(), code), content, omitted);
  }

  private PasswordHash hash(String password, List<PasswordHash> known, boolean isDryRun)
      throws ApiException {
    for (PasswordHash hash : known) {
      if (rules.matches(hash, password)) {
        return hash;
      }
    }
    return isDryRun ? UNHASHED : rules.hashAnew(password);
  }

  /** Returns the request that creates a link with this content. An empty code is generated. */
  LinkInput creation(Optional<LinkKey> key, LinkContent content) {
    input.code = key.map(LinkKey::code).orElse(null);
    input.draft = content;
    input.owner = omitted.contains(LinkField.OWNER) ? null : content.metadata().owner();
    return input;
  }
}

package gotourl.transfer.export;

import static gotourl.transfer.model.ExportNames.*;
import static gotourl.transfer.model.ExportNames.BODY;
import static gotourl.transfer.model.ExportNames.DOCUMENT;
import static gotourl.transfer.model.ExportNames.UNDONE;

import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.PackedUser;
import gotourl.access.Passkey;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.access.User;
import gotourl.access.UserTable;
import gotourl.audit.AuditEvent;
import gotourl.json.JsonTree;
import gotourl.json.JsonWriter;
import gotourl.json.Timestamp;
import gotourl.link.CodeNames;
import gotourl.link.DocumentStore;
import gotourl.link.ImportBaseline;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.TagName;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.document.Documents;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkField;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.transfer.click.ClickWriter;
import gotourl.transfer.model.ExportNames;
import gotourl.transfer.model.Row.SourceClick;
import gotourl.transfer.model.SourceDomain;
import gotourl.transfer.model.SourceLink;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;

/**
 * Writes the rows of a Goto export: one JSON object per line. Members with default values are
 * omitted, so equal links produce identical bytes.
 *
 * <p>Domains and tags are sorted by name, links, credentials and users by number, and audit events
 * newest first. A proxy user follows their credential. The next export of an empty server that has
 * imported the file is identical byte for byte.
 */
public final class ExportWriter {

  static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private static final int GONE = 410;

  private final JsonGenerator json;

  /** Whether to write password hashes. If false, a row only states that a password is set. */
  private final boolean isSensitive;

  public ExportWriter(OutputStream out, boolean isSensitive) {
    this.json = JsonWriter.generator(out);
    this.isSensitive = isSensitive;
  }

  private interface Row {
    void write();
  }

  private void row(String type, Row row) throws IOException {
    try {
      json.writeStartObject();
      json.writeStringProperty(TYPE, type);
      row.write();
      json.writeEndObject();
      json.writeRaw('\n');
    } catch (JacksonException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
    }
  }

  public void flush() throws IOException {
    try {
      json.flush();
    } catch (JacksonException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
    }
  }

  void begin(boolean foldsCase) throws IOException {
    row(
        EXPORT,
        () -> {
          json.writeNumberProperty(FORMAT_NAME, FORMAT);
          json.writeBooleanProperty(CASE_SENSITIVE, !foldsCase);
        });
  }

  void auditEvent(AuditEvent event) throws IOException {
    row(
        ExportNames.AUDIT,
        () -> AuditEvent.Json.EVENT.write(json.writeName(ExportNames.EVENT), event));
  }

  void generator(Generator generator, int nextSecret) throws IOException {
    row(
        GENERATOR,
        () -> {
          json.writeStringProperty(SECRET, BASE64.encodeToString(generator.secret()));
          json.writeArrayPropertyStart(NEXT);
          generator.next().forEach(json::writeNumber);
          json.writeEndArray();
          json.writeNumberProperty(NEXT_SECRET, nextSecret);
        });
  }

  /**
   * Writes credentials and users in one ascending sequence, because an import rejects a number that
   * is lower than one it has already seen.
   *
   * @param credentials sorted by number
   */
  void credentialsAndUsers(List<StoredCredential> credentials, UserTable users) throws IOException {
    int written = 0;
    for (StoredCredential stored : credentials) {
      int number = stored.credential().number();
      users(users.after(written).takeWhile(user -> user.number() < number).iterator());
      credential(stored);
      written = number - 1; // A proxy user follows their entry, which has the same number.
    }
    users(users.after(written).iterator());
  }

  private void users(Iterator<PackedUser> users) throws IOException {
    while (users.hasNext()) {
      User user = users.next().unpack();
      row(USER, () -> account(user));
    }
  }

  /** Writes a user without their sessions and invitation, which are only valid on this server. */
  private void account(User user) {
    json.writeObjectPropertyStart(ACCOUNT);
    json.writeNumberProperty(NUMBER, user.number());
    json.writeStringProperty(USER_ID, user.id().text());
    json.writeStringProperty(NAME, user.profile().name());
    json.writeStringProperty(EMAIL, user.profile().email());
    json.writeStringProperty(ROLE, user.profile().role().label());
    texts(GROUPS, user.profile().groups());
    texts(DOMAINS, user.profile().domains().stream().sorted().toList());
    user.identity()
        .ifPresent(identity -> {
          json.writeStringProperty(ISSUER, identity.issuer());
          json.writeStringProperty(SUBJECT, identity.subject());
        });
    if (user.profile().isDisabled()) {
      json.writeBooleanProperty(DISABLED, true);
    }
    time(CREATED_AT, user.created());
    time(LAST_SIGN_IN_AT, user.lastSignIn().orElse(null));
    text(PASSWORD_HASH, user.passwordHash());
    user.secondFactor().ifPresent(factor -> text(SECOND_FACTOR, factor.encode()));
    if (!user.keys().isEmpty()) {
      json.writeArrayPropertyStart(KEYS);
      user.keys().forEach(this::personalKey);
      json.writeEndArray();
    }
    if (!user.passkeys().isEmpty()) {
      json.writeArrayPropertyStart(PASSKEYS);
      user.passkeys().forEach(this::passkey);
      json.writeEndArray();
    }
    json.writeEndObject();
  }

  private void passkey(Passkey passkey) {
    json.writeStartObject();
    json.writeStringProperty(PASSKEY_ID, passkey.id());
    json.writeStringProperty(NAME, passkey.name());
    json.writeStringProperty(PUBLIC_KEY, passkey.publicKey());
    json.writeNumberProperty(SIGN_COUNT, passkey.signCount());
    json.writeBooleanProperty(BACKUP_ELIGIBLE, passkey.isBackupEligible());
    time(CREATED_AT, passkey.created());
    time(LAST_USED_AT, passkey.lastUsed().orElse(null));
    json.writeEndObject();
  }

  private void personalKey(User.PersonalKey key) {
    json.writeStartObject();
    json.writeStringProperty(NAME, key.name());
    scopes(key.scopes());
    time(CREATED_AT, key.created());
    time(EXPIRES_AT, key.expires().orElse(null));
    time(LAST_USED_AT, key.lastUsed().orElse(null));
    json.writeStringProperty(HASH, BASE64.encodeToString(key.hash().bytes()));
    json.writeEndObject();
  }

  /** Writes just enough for an import to recognize a user that its server already has. */
  void author(User user) throws IOException {
    row(
        AUTHOR,
        () -> {
          json.writeNumberProperty(NUMBER, user.number());
          time(CREATED_AT, user.created());
        });
  }

  private void scopes(Set<Scope> scopes) {
    texts(SCOPES, scopes.stream().sorted().map(ExportNames::scopeName).toList());
  }

  private void credential(StoredCredential stored) throws IOException {
    Credential credential = stored.credential();
    CredentialLimits limits = credential.limits();
    row(
        CREDENTIAL,
        () -> {
          json.writeNumberProperty(NUMBER, credential.number());
          json.writeStringProperty(NAME, credential.name());
          scopes(credential.scopes());
          texts(DOMAINS, limits.domains().stream().sorted().toList());
          texts(TAGS, limits.tags().stream().sorted().toList());
          if (limits.creationsPerHour() != CredentialLimits.NO_QUOTA) {
            json.writeNumberProperty(CREATIONS_PER_HOUR, limits.creationsPerHour());
          }
          time(CREATED_AT, stored.created());
          time(EXPIRES_AT, stored.expires());
          time(LAST_USED_AT, stored.lastUsed());
          json.writeStringProperty(HASH, BASE64.encodeToString(stored.hash().bytes()));
        });
  }

  void domain(NamedDomain domain) throws IOException {
    Map<DomainOption, Object> options = new EnumMap<>(DomainOption.class);
    for (DomainOption option : DomainOption.ALL) {
      options.compute(option, (_, _) -> option.get(domain));
    }
    domain(new SourceDomain(domain.name(), domain.domain().foldsCase(), options));
  }

  /** Writes a domain that was read from another product. */
  public void domain(SourceDomain domain) throws IOException {
    row(
        DOMAIN,
        () -> {
          json.writeStringProperty(NAME, domain.name());
          json.writeBooleanProperty(CASE_SENSITIVE, !domain.foldsCase());
          for (DomainOption option : DomainOption.ALL) {
            Object value = domain.options().get(option);
            if (value != null) {
              String name = ExportNames.of(option);
              switch (option.kind()) {
                case FLAG -> json.writeBooleanProperty(name, true);
                case GONE_STATUS -> json.writeNumberProperty(name, GONE);
                case DAYS -> json.writeNumberProperty(name, Integer.parseInt((String) value));
                case TARGET, TEMPLATE, FILE, TEXT, IMAGE, HOSTS -> text(name, (String) value);
              }
            }
          }
        });
  }

  /** Writes the UTM templates, and also the shares if the export is sensitive. */
  void documents(DocumentStore documents) throws IOException {
    for (Map.Entry<String, String> document : documents.all().entrySet()) {
      if ((isSensitive || !Documents.isSensitive(document.getKey()))
          && !DocumentStore.isLocal(document.getKey())) {
        row(
            DOCUMENT,
            () -> {
              json.writeStringProperty(NAME, document.getKey());
              json.writeStringProperty(BODY, document.getValue());
            });
      }
    }
  }

  void tag(TagName name) throws IOException {
    tag(name.text());
  }

  public void tag(String name) throws IOException {
    row(TAG, () -> json.writeStringProperty(NAME, name));
  }

  /** Writes a link row. {@code visits} is the number of visits counted against its visit limit. */
  void link(Link link, NamedDomain domain, int visits, CodeNames codes) throws IOException {
    row(LINK, () -> members(link, domain, visits, codes));
  }

  /** Writes a link that was read from another product, without validating it. */
  public void link(SourceLink link) throws IOException {
    row(
        LINK,
        () -> {
          members(link);
          texts(
              ExportNames.FIELDS,
              link.stating(LinkField.LONG_URL).stated().fields().stream()
                  .map(LinkField::label)
                  .toList());
        });
  }

  /** Writes a past visit that was read from another product. Its link must be written later. */
  public void visit(SourceClick visit) throws IOException {
    row(VISIT, () -> ClickWriter.members(json, visit));
  }

  /** Writes a row of another product that cannot be imported, so that the import reports it. */
  public void refused(String reason, Optional<SourceLink> link) throws IOException {
    row(
        ExportNames.REFUSED,
        () -> {
          json.writeStringProperty(BODY, reason);
          link.ifPresent(this::members);
        });
  }

  public void refusedVisit(String reason) throws IOException {
    row(ExportNames.REFUSED_VISIT, () -> json.writeStringProperty(BODY, reason));
  }

  private void members(SourceLink link) {
    ImportOrigin origin = link.origin();
    if (origin.number() != ImportOrigin.NO_NUMBER) {
      json.writeNumberProperty(NUMBER, origin.number());
    }
    number(VERSION, origin.version(), 1);
    json.writeStringProperty(SHORT_CODE, link.code());
    text(DOMAIN, link.domain());
    json.writeStringProperty(LONG_URL, link.target());
    text(TITLE, link.title());
    text(NOTE, link.note());
    texts(TAGS, link.tags());
    fields(link.settings(), link.metadata(), origin.visits(), link.rules());
    texts(FORMER_CODES, origin.previousCodes());
    number(AUTHOR, link.author(), LinkContent.NO_AUTHOR);
    time(CREATED_AT, origin.created().orElse(null));
    time(CHANGED_AT, origin.changed().orElse(null));
  }

  private void members(Link link, NamedDomain domain, int visits, CodeNames codes) {
    json.writeNumberProperty(NUMBER, link.number());
    json.writeNumberProperty(VERSION, link.version());
    json.writeStringProperty(SHORT_CODE, link.key().code());
    if (!domain.isDefault()) {
      json.writeStringProperty(DOMAIN, domain.name());
    }
    json.writeStringProperty(LONG_URL, link.target());
    text(TITLE, link.metadata().title());
    if (link.metadata().fetchedTitle().isPresent()) {
      json.writeNullProperty(TITLE_AUTHOR);
    }
    if (link.hasOutdatedTitle()) {
      json.writeNullProperty(TITLE_URL);
    }
    text(NOTE, link.metadata().note());
    texts(TAGS, link.metadata().tags().names().stream().map(TagName::text).toList());
    LinkSettings settings = link.settings().withMovedTo(codes.movedTo(link));
    fields(settings, link.metadata(), visits, settings.rules().texts());
    texts(FORMER_CODES, codes.previousCodes(link));
    number(AUTHOR, link.author(), LinkContent.NO_AUTHOR);
    time(CREATED_AT, link.created());
    if (!link.changed().equals(link.created())) {
      time(CHANGED_AT, link.changed());
    }
  }

  /** Writes the link's settings and metadata in a fixed order, omitting default values. */
  private void fields(
      LinkSettings settings, LinkMetadata metadata, int visits, List<RuleText> rules) {
    if (settings.equals(LinkSettings.NONE)
        && metadata.withBaseline(ImportBaseline.NONE).equals(LinkMetadata.EMPTY)
        && rules.isEmpty()) {
      return;
    }
    for (LinkField field : SourceLink.PARSED_FIELDS) {
      Object value = field.get(settings, metadata);
      if (!Objects.equals(value, field.defaultValue())) {
        json.writeName(field.label());
        JsonTree.write(json, value);
      }
      if (field == LinkField.ENABLED) {
        if (settings.trashed()) {
          json.writeBooleanProperty(BINNED, true);
        }
        if (settings.isUndone()) {
          json.writeBooleanProperty(UNDONE, true);
        }
        text(MOVED_TO, settings.movedTo());
      } else if (field == LinkField.MAX_VISITS) {
        number(VISITS_COUNTED, counted(settings, visits), 0);
        passwordAndRules(settings, rules);
      }
    }
  }

  private void passwordAndRules(LinkSettings settings, List<RuleText> rules) {
    if (settings.password().isPresent()) {
      if (isSensitive) {
        json.writeStringProperty(PASSWORD_HASH, settings.password().get().text());
      } else {
        json.writeBooleanProperty(HAS_PASSWORD, true);
      }
    }
    if (!rules.isEmpty()) {
      json.writeArrayPropertyStart(RULES);
      rules.forEach(this::rule);
      json.writeEndArray();
    }
  }

  /** Returns the visits counted against the limit, or the limit itself if the count is unknown. */
  private static int counted(LinkSettings settings, int visits) {
    if (!settings.hasVisitLimit()) {
      return 0;
    }
    return visits == LinkStore.VISITS_UNKNOWN ? settings.maxVisits() : visits;
  }

  private void rule(RuleText rule) {
    json.writeStartObject();
    json.writeStringProperty(LONG_URL, rule.target());
    json.writeArrayPropertyStart(CONDITIONS);
    for (ConditionText condition : rule.conditions()) {
      json.writeStartObject();
      json.writeStringProperty(TYPE, condition.type());
      text(NAME, Optional.ofNullable(condition.name()));
      text(VALUE, Optional.ofNullable(condition.value()));
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  /**
   * Writes the last row, which marks the export as complete.
   *
   * @param nextNumber the next link number, which is higher than any used so far
   */
  void end(long links, long nextNumber) throws IOException {
    row(
        END,
        () -> {
          json.writeNumberProperty(LINKS, links);
          json.writeNumberProperty(NEXT_NUMBER, nextNumber);
        });
  }

  private void text(String name, String value) {
    if (!value.isEmpty()) {
      json.writeStringProperty(name, value);
    }
  }

  private void text(String name, Optional<String> value) {
    value.ifPresent(text -> json.writeStringProperty(name, text));
  }

  private void texts(String name, Collection<String> values) {
    if (!values.isEmpty()) {
      json.writeArrayPropertyStart(name);
      values.forEach(json::writeString);
      json.writeEndArray();
    }
  }

  private void number(String name, int value, int defaultValue) {
    if (value != defaultValue) {
      json.writeNumberProperty(name, value);
    }
  }

  private void time(String name, @Nullable Instant time) {
    if (time != null) {
      json.writeStringProperty(name, Timestamp.of(time));
    }
  }
}

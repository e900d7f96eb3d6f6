package gotourl.transfer.model;

import gotourl.access.Scope;
import gotourl.link.domain.DomainOption;
import gotourl.link.field.LinkField;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The names of the JSON members in a Goto export, which match the API where it has the same field.
 * The names of simple link fields come from {@link LinkField}, and those of domain options from
 * {@link DomainOption}.
 */
public final class ExportNames {

  /** The version of the export format. Imports reject higher versions. */
  public static final int FORMAT = 1;

  public static final String TYPE = "type";

  public static final String EXPORT = "export";
  public static final String FORMAT_NAME = "format";
  public static final String CASE_SENSITIVE = "caseSensitive";

  public static final String GENERATOR = "generator";
  public static final String SECRET = "secret";
  public static final String NEXT = "next";
  public static final String NEXT_NUMBER = "nextNumber";
  public static final String NEXT_SECRET = "nextSecret";

  public static final String CREDENTIAL = "credential";
  public static final String NAME = "name";
  public static final String SCOPES = "scopes";
  public static final String DOMAINS = "domains";
  public static final String CREATIONS_PER_HOUR = "creationsPerHour";
  public static final String EXPIRES_AT = "expiresAt";
  public static final String LAST_USED_AT = "lastUsedAt";
  public static final String HASH = "hash";

  public static final String USER = "user";
  public static final String ACCOUNT = "account";
  public static final String EMAIL = "email";
  public static final String ROLE = "role";
  public static final String DISABLED = "disabled";
  public static final String LAST_SIGN_IN_AT = "lastSignInAt";
  public static final String KEYS = "keys";
  public static final String USER_ID = "id";
  public static final String GROUPS = "groups";
  public static final String ISSUER = "issuer";
  public static final String SUBJECT = "subject";
  public static final String SECOND_FACTOR = "secondFactor";
  public static final String PASSKEYS = "passkeys";
  public static final String PASSKEY_ID = "id";
  public static final String PUBLIC_KEY = "publicKey";
  public static final String SIGN_COUNT = "signCount";
  public static final String BACKUP_ELIGIBLE = "backupEligible";

  public static final String DOMAIN = "domain";

  public static final String TAG = "tag";

  public static final String LINK = "link";
  public static final String NUMBER = "number";
  public static final String VERSION = "version";
  public static final String SHORT_CODE = "shortCode";
  public static final String SHORT_URL = "shortUrl";
  public static final String LONG_URL = "longUrl";
  public static final String TITLE = "title";

  /**
   * Marks a fetched title by being present and null. Version 0.3.0 rejects a link with an unknown
   * field unless that is null, and most links have this one.
   */
  public static final String TITLE_AUTHOR = "titleAuthor";

  /** Marks in the same way that a fetched title is not from the link's current target. */
  public static final String TITLE_URL = "titleUrl";

  public static final String NOTE = "note";
  public static final String TAGS = "tags";
  public static final String BINNED = "binned";

  /** Marks a link that an undo has moved to the trash, and that therefore hides no other link. */
  public static final String UNDONE = "undone";

  /** Lists the only fields that a row changes in an existing link. */
  public static final String FIELDS = "fields";

  public static final String STATE = "state";
  public static final String VISITS_COUNTED = "visitsCounted";
  public static final String HAS_PASSWORD = "hasPassword";
  public static final String PASSWORD_HASH = "passwordHash";
  public static final String RULES = "rules";
  public static final String RULE_IDS = "ruleIds";
  public static final String CONDITIONS = "conditions";
  public static final String VALUE = "value";
  public static final String OWNER = "owner";
  public static final String AUTHOR_NAME = "authorName";
  public static final String TITLE_FETCHED = "titleFetched";
  public static final String OWNER_NAME = "ownerName";
  public static final String PRIVATE = "private";
  private static final String PRIVATE_DOMAIN = "privateDomain";
  public static final String MOVED_TO = "movedTo";
  public static final String FORMER_CODES = "formerCodes";
  public static final String ALL_FORMER_CODES = "allFormerCodes";
  public static final String AUTHOR = "author";
  public static final String CREATED_AT = "createdAt";
  public static final String CHANGED_AT = "changedAt";
  public static final String CLICKS = "clicks";
  public static final String BROKEN = "broken";
  public static final String DISMISSED_FAILURE = "dismissedFailure";
  public static final String BLOCKED_TARGETS = "blockedTargets";

  /** The members of a link in the API that are objects. */
  private static final Set<String> LINK_OBJECTS = Set.of(CLICKS, BROKEN, DISMISSED_FAILURE);

  private static final Set<String> OTHER_LINK_MEMBERS =
      Set.of(
          TYPE,
          NUMBER,
          VERSION,
          SHORT_CODE,
          SHORT_URL,
          LONG_URL,
          DOMAIN,
          TITLE,
          NOTE,
          TAGS,
          BINNED,
          UNDONE,
          FIELDS,
          PRIVATE_DOMAIN,
          STATE,
          VISITS_COUNTED,
          HAS_PASSWORD,
          PASSWORD_HASH,
          RULES,
          RULE_IDS,
          OWNER_NAME,
          AUTHOR_NAME,
          TITLE_FETCHED,
          BLOCKED_TARGETS,
          MOVED_TO,
          FORMER_CODES,
          ALL_FORMER_CODES,
          AUTHOR,
          CREATED_AT,
          CHANGED_AT);

  public static final String DOCUMENT = "document";
  public static final String BODY = "body";

  public static final String AUDIT = "audit";
  public static final String EVENT = "event";

  public static final String VISIT = "visit";

  /** The row types for a link and a visit that another product has, but that cannot be imported. */
  public static final String REFUSED = "refused";

  public static final String REFUSED_VISIT = "refusedVisit";

  public static final String END = "end";
  public static final String LINKS = "links";

  private static final Map<String, LinkField> PARSED_FIELDS =
      SourceLink.PARSED_FIELDS.stream()
          .collect(Collectors.toMap(LinkField::label, Function.identity()));

  private static final Map<String, DomainOption> DOMAIN_OPTIONS =
      DomainOption.ALL.stream().collect(Collectors.toMap(ExportNames::of, Function.identity()));

  private ExportNames() {}

  /** Returns an option's name, which must differ from the members of all other row types. */
  public static String of(DomainOption option) {
    return option == DomainOption.PRIVATE ? PRIVATE_DOMAIN : option.label();
  }

  /** Finds a domain option by name, or returns null. */
  public static @Nullable DomainOption domainOption(String name) {
    return DOMAIN_OPTIONS.get(name);
  }

  /** Finds a field in {@link SourceLink#PARSED_FIELDS} by name, or returns null. */
  public static @Nullable LinkField parsedField(String name) {
    return PARSED_FIELDS.get(name);
  }

  /** Returns whether a path such as {@code title} or {@code clicks.total} suggests a Goto link. */
  public static boolean isLinkMember(String path) {
    return path.contains(".")
        ? LINK_OBJECTS.contains(path.substring(0, path.indexOf('.')))
        : OTHER_LINK_MEMBERS.contains(path) || PARSED_FIELDS.containsKey(path);
  }

  public static Set<Scope> scopes(List<String> names) throws InvalidRowException {
    Set<Scope> scopes = EnumSet.noneOf(Scope.class);
    for (String name : names) {
      scopes.add(
          Scope.parse(name)
              .orElseThrow(() -> new InvalidRowException("unknown scope " + QuotedText.of(name))));
    }
    return scopes;
  }

  public static String scopeName(Scope scope) {
    return scope.label();
  }
}

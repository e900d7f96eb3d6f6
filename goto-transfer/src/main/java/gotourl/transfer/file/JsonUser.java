package gotourl.transfer.file;

import static gotourl.transfer.model.ExportNames.*;
import static gotourl.transfer.model.ExportNames.DOMAINS;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CredentialLimits;
import gotourl.access.ExternalIdentity;
import gotourl.access.NewCredential;
import gotourl.access.PackedUser;
import gotourl.access.Passkey;
import gotourl.access.Role;
import gotourl.access.Scope;
import gotourl.access.SecondFactor;
import gotourl.access.User;
import gotourl.access.User.PersonalKey;
import gotourl.access.UserPasswords;
import gotourl.access.UserProfile;
import gotourl.owner.Owner;
import gotourl.transfer.model.ExportNames;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonValues;
import gotourl.transfer.model.QuotedText;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads and validates a user account in a Goto export. */
final class JsonUser {

  private static final SecureRandom RANDOM = new SecureRandom();

  /** WebAuthn counts signatures with 32 bits. */
  private static final long MAX_SIGN_COUNT = 0xffff_ffffL;

  /**
   * Version 0.3.0 exports the stored password field, in which a second factor precedes the hash.
   */
  private static final Pattern FACTOR_AND_HASH = Pattern.compile("\\$totp\\$([^$]*)\\$(.*)");

  private final JsonParser in;
  private final JsonValues values;

  JsonUser(JsonParser in, JsonValues values) {
    this.in = in;
    this.values = values;
  }

  /** Reads the object at the current token. The user has no sessions and no invitation. */
  User user() throws InvalidRowException {
    long number = 0;
    String id = "";
    String name = "";
    String email = "";
    String role = "";
    boolean isDisabled = false;
    Optional<Instant> created = Optional.empty();
    Optional<Instant> lastSignIn = Optional.empty();
    String passwordHash = "";
    Optional<SecondFactor> secondFactor = Optional.empty();
    List<String> groups = List.of();
    Set<String> domains = Set.of();
    String issuer = "";
    String subject = "";
    List<PersonalKey> keys = List.of();
    List<Passkey> passkeys = List.of();
    values.openObject(ACCOUNT);
    Set<String> seen = new HashSet<>();
    for (String member = next(seen); member != null; member = next(seen)) {
      switch (member) {
        case NUMBER -> number = values.number(member, JsonValues.MAX_INT - 1);
        case NAME -> name = values.text(member);
        case EMAIL -> email = values.text(member);
        case ROLE -> role = values.text(member);
        case DISABLED -> isDisabled = values.flag(member);
        case CREATED_AT -> created = Optional.of(values.time(member));
        case LAST_SIGN_IN_AT -> lastSignIn = Optional.of(values.time(member));
        case PASSWORD_HASH -> passwordHash = values.text(member);
        case SECOND_FACTOR -> secondFactor = Optional.of(secondFactor(values.text(member)));
        case USER_ID -> id = values.text(member);
        case GROUPS -> groups = values.texts(member);
        case DOMAINS -> domains = domains(values.texts(member));
        case ISSUER -> issuer = values.text(member);
        case SUBJECT -> subject = values.text(member);
        case KEYS -> keys = keys();
        case PASSKEYS -> passkeys = passkeys();
        default -> throw unknown(member);
      }
    }
    require(number > 0, "the user's number is missing or invalid");
    Matcher combined = FACTOR_AND_HASH.matcher(passwordHash);
    if (combined.matches()) {
      secondFactor = Optional.of(secondFactor(combined.group(1)));
      passwordHash = combined.group(2);
    }
    require(
        passwordHash.isEmpty() || UserPasswords.isHash(passwordHash),
        "passwordHash is not an Argon2id hash that this version of Goto can verify");
    require(!isDisabled || keys.isEmpty(), "a disabled user cannot have API keys");
    Optional<ExternalIdentity> identity = identity(issuer, subject);
    require(
        UserProfile.isEmail(email) || (email.isEmpty() && identity.isPresent()),
        QuotedText.of(email) + " is not a valid email address");
    User user =
        new User(
            (int) number,
            Owner.parse(id)
                .filter(Owner::isUser)
                .orElseThrow(() -> new InvalidRowException("the user's id is missing or invalid")),
            1,
            profile(name, email, role, groups, isDisabled, domains),
            identity,
            created.orElseThrow(() -> new InvalidRowException("createdAt is missing")),
            lastSignIn,
            passwordHash,
            secondFactor,
            Optional.empty(),
            newSessionKey(),
            List.of(),
            keys,
            passkeys);
    require(PackedUser.fits(user), "the user is too large to be limited to domains");
    return user;
  }

  private static SecondFactor secondFactor(String text) throws InvalidRowException {
    try {
      return SecondFactor.decode(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidRowException(SECOND_FACTOR + " is not a value that Goto has exported");
    }
  }

  private static Optional<ExternalIdentity> identity(String issuer, String subject)
      throws InvalidRowException {
    if (issuer.isEmpty() && subject.isEmpty()) {
      return Optional.empty();
    }
    require(
        ExternalIdentity.isPart(issuer) && ExternalIdentity.isPart(subject),
        "issuer and subject must both have 1 to " + ExternalIdentity.MAX_LENGTH + " characters");
    ExternalIdentity identity = new ExternalIdentity(issuer, subject);
    require(
        !identity.isProxy() || ExternalIdentity.isProxySubject(subject),
        QuotedText.of(subject) + " is not a valid subject for a proxy user");
    return Optional.of(identity);
  }

  private static Set<String> domains(List<String> names) throws InvalidRowException {
    Set<String> domains = Set.copyOf(names);
    require(
        !domains.isEmpty() && UserProfile.areDomains(domains),
        "domains must have 1 to %d lowercase host names or DEFAULT"
            .formatted(NewCredential.MAX_LIMITED_TO));
    return domains;
  }

  private static UserProfile profile(
      String name,
      String email,
      String role,
      List<String> groups,
      boolean isDisabled,
      Set<String> domains)
      throws InvalidRowException {
    require(UserProfile.isName(name), QuotedText.of(name) + " is not a valid name for a user");
    require(
        groups.size() <= UserProfile.MAX_GROUPS,
        "a user can be in up to " + UserProfile.MAX_GROUPS + " groups");
    for (String group : groups) {
      require(Owner.isGroupName(group), QuotedText.of(group) + " is not a valid name for a group");
    }
    Role parsed =
        Role.parse(role)
            .orElseThrow(() -> new InvalidRowException("unknown role " + QuotedText.of(role)));
    require(parsed != Role.ADMIN || domains.isEmpty(), "an admin cannot be limited to domains");
    return new UserProfile(name, email, parsed, groups, isDisabled, domains);
  }

  private static SecretHash newSessionKey() {
    byte[] bytes = new byte[SecretHash.BYTES];
    RANDOM.nextBytes(bytes);
    return SecretHash.of(bytes);
  }

  private List<PersonalKey> keys() throws InvalidRowException {
    values.openArray(KEYS);
    List<PersonalKey> keys = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      require(keys.size() < User.MAX_KEYS, "a user can have up to " + User.MAX_KEYS + " API keys");
      keys.add(key());
    }
    return keys;
  }

  private PersonalKey key() throws InvalidRowException {
    byte[] hash = {};
    String name = "";
    Set<Scope> scopes = Set.of();
    Optional<Instant> created = Optional.empty();
    Optional<Instant> expires = Optional.empty();
    Optional<Instant> lastUsed = Optional.empty();
    values.openObject("an API key");
    Set<String> seen = new HashSet<>();
    for (String member = next(seen); member != null; member = next(seen)) {
      switch (member) {
        case HASH -> hash = values.bytes(member);
        case NAME -> name = values.text(member);
        case SCOPES -> scopes = ExportNames.scopes(values.texts(member));
        case CREATED_AT -> created = Optional.of(values.time(member));
        case EXPIRES_AT -> expires = Optional.of(values.time(member));
        case LAST_USED_AT -> lastUsed = Optional.of(values.time(member));
        default -> throw unknown(member);
      }
    }
    List<NewCredential.Fault> faults =
        new NewCredential(name, scopes, CredentialLimits.NONE, null).faults(Instant.EPOCH);
    if (!faults.isEmpty()) {
      throw new InvalidRowException(
          "an API key's " + faults.getFirst().part() + " " + faults.getFirst().reason());
    }
    require(hash.length == SecretHash.BYTES, "an API key's hash is missing or invalid");
    return new PersonalKey(
        SecretHash.of(hash),
        name,
        scopes,
        created.orElseThrow(() -> new InvalidRowException("an API key's createdAt is missing")),
        expires,
        lastUsed);
  }

  private List<Passkey> passkeys() throws InvalidRowException {
    values.openArray(PASSKEYS);
    List<Passkey> passkeys = new ArrayList<>();
    Set<String> ids = new HashSet<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      require(
          passkeys.size() < User.MAX_PASSKEYS,
          "a user can have up to " + User.MAX_PASSKEYS + " passkeys");
      passkeys.add(passkey());
      require(ids.add(passkeys.getLast().id()), "two passkeys have the same id");
    }
    require(
        Passkey.fit(passkeys),
        "the IDs and public keys of the passkeys can have up to %d characters in total"
            .formatted(Passkey.MAX_TOTAL_LENGTH));
    return passkeys;
  }

  private Passkey passkey() throws InvalidRowException {
    String id = "";
    String name = "";
    String publicKey = "";
    long signCount = 0;
    boolean isBackupEligible = false;
    Optional<Instant> created = Optional.empty();
    Optional<Instant> lastUsed = Optional.empty();
    values.openObject("a passkey");
    Set<String> seen = new HashSet<>();
    for (String member = next(seen); member != null; member = next(seen)) {
      switch (member) {
        case PASSKEY_ID -> id = base64(member);
        case NAME -> name = values.text(member);
        case PUBLIC_KEY -> publicKey = base64(member);
        case SIGN_COUNT -> signCount = values.number(member, MAX_SIGN_COUNT);
        case BACKUP_ELIGIBLE -> isBackupEligible = values.flag(member);
        case CREATED_AT -> created = Optional.of(values.time(member));
        case LAST_USED_AT -> lastUsed = Optional.of(values.time(member));
        default -> throw unknown(member);
      }
    }
    require(!id.isEmpty() && !publicKey.isEmpty(), "a passkey's id or publicKey is missing");
    require(UserProfile.isName(name), QuotedText.of(name) + " is not a valid name for a passkey");
    return new Passkey(
        id,
        name,
        publicKey,
        signCount,
        isBackupEligible,
        created.orElseThrow(() -> new InvalidRowException("a passkey's createdAt is missing")),
        lastUsed);
  }

  /** Reads a part of a passkey, in the unpadded form in which it is stored and compared. */
  private String base64(String member) throws InvalidRowException {
    String text = Base64.getUrlEncoder().withoutPadding().encodeToString(values.bytes(member));
    require(text.length() <= Passkey.MAX_ENCODED_LENGTH, "a passkey's " + member + " is too long");
    return text;
  }

  /** Moves to the value of the object's next member and returns its name, or null at the end. */
  private @Nullable String next(Set<String> seen) throws InvalidRowException {
    if (in.nextToken() != JsonToken.PROPERTY_NAME) {
      return null;
    }
    String member = in.currentName();
    require(seen.add(member), member + " appears twice");
    in.nextToken();
    return member;
  }

  private static InvalidRowException unknown(String member) {
    return new InvalidRowException("unknown field " + QuotedText.of(member));
  }

  private static void require(boolean isValid, String otherwise) throws InvalidRowException {
    if (!isValid) {
      throw new InvalidRowException(otherwise);
    }
  }
}

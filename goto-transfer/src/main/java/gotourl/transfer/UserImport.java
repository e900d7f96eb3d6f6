package gotourl.transfer;

import static java.util.stream.Collectors.joining;

import gotourl.access.CredentialStore;
import gotourl.access.PackedUser;
import gotourl.access.Role;
import gotourl.access.Scope;
import gotourl.access.User;
import gotourl.access.UserProfile;
import gotourl.access.UserStore;
import gotourl.access.UserTable;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row.RowPosition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Imports the users of a Goto export. An existing user is never changed. */
final class UserImport {

  private static final String EMAIL_TAKEN = "another user on this server has this email address";
  private static final String IDENTITY_TAKEN =
      "another user on this server has this single sign-on identity";
  private static final String FULL = "the maximum number of users has been reached";

  private final CredentialStore credentials;
  private final AuthorMapping authors;
  private final RemovedAccess removed;
  private final ImportPipeline pipeline;
  private final ImportAudit audit;
  private final boolean isDryRun;

  UserImport(
      CredentialStore credentials,
      AuthorMapping authors,
      RemovedAccess removed,
      ImportPipeline pipeline,
      ImportAudit audit,
      boolean isDryRun) {
    this.credentials = credentials;
    this.authors = authors;
    this.removed = removed;
    this.pipeline = pipeline;
    this.audit = audit;
    this.isDryRun = isDryRun;
  }

  /** Lets links keep an author, provided that this server has the same user. */
  void recognize(int number, Instant created) {
    if (find(credentials.users().latest(), number, created).isPresent()) {
      authors.add(number, number);
    }
  }

  private static Optional<User> find(UserTable users, int number, Instant created) {
    return users.find(number).filter(found -> found.created().equals(created));
  }

  /** Imports a user unless they already exist. Returns false if the user was refused. */
  boolean tryAdd(RowPosition place, User user) {
    UserTable users = credentials.users().latest();
    Optional<User> same = users.withId(user.id());
    if (same.isPresent()) {
      authors.add(user.number(), same.get().number());
      removed.recordImport(user.id().text());
      return true;
    }
    Optional<String> refusal = obstacle(users, user).or(() -> add(place, user));
    refusal.ifPresent(reason -> pipeline.refuse(place, describeRefusal(user.profile(), reason)));
    return refusal.isEmpty();
  }

  /** Reports the new access first, so that it is listed even if saving it stops the import. */
  private Optional<String> add(RowPosition place, User user) {
    String name = user.profile().label();
    if (user.profile().role() == Role.ADMIN) {
      pipeline.warn(
          place, "the import adds the admin " + QuotedText.of(name), Code.ADMIN_ADDED.of(name));
    }
    user.keys().forEach(key -> listKey(place, key.name(), key.scopes(), name));
    return isDryRun ? Optional.empty() : claimAndSave(user);
  }

  /** Reports a new API key. The user is empty unless it is a personal key. */
  void listKey(RowPosition place, String name, Set<Scope> scopes, String user) {
    String labels = scopes.stream().sorted().map(Scope::label).collect(joining(", "));
    String owner = user.isEmpty() ? "" : " of " + QuotedText.of(user);
    pipeline.warn(
        place,
        "the import adds the API key %s%s (%s)".formatted(QuotedText.of(name), owner, labels),
        Code.KEY_ADDED.of(name, labels, user));
  }

  private static String describeRefusal(UserProfile user, String reason) {
    String message = "user " + QuotedText.of(user.label()) + ": " + reason;
    return user.isLimited()
        ? "%s; the limit to %s was not applied, so set it on their account here"
            .formatted(message, String.join(", ", new TreeSet<>(user.domains())))
        : message;
  }

  private Optional<String> obstacle(UserTable users, User user) {
    if (users.withEmail(user.profile().email()).isPresent()) {
      return Optional.of(EMAIL_TAKEN);
    }
    if (user.identity().flatMap(users::withIdentity).isPresent()) {
      return Optional.of(IDENTITY_TAKEN);
    }
    if (entryNumber(user).isEmpty() && removed.includes(user.id().text(), user.number())) {
      return Optional.of("the user may have been deleted on this server; invite them again");
    }
    if (user.number() - credentials.nextNumber() >= AuthorMapping.MAX_NUMBERS_AHEAD) {
      return Optional.of("the number " + user.number() + " is too high");
    }
    return user.keys().stream()
        .filter(key ->
            users.withHash(key.hash()).isPresent() || credentials.find(key.hash()).isPresent())
        .findFirst()
        .map(key -> "the API key " + QuotedText.of(key.name()) + " already exists on this server");
  }

  /** Returns the number of a proxy user's entry here. Deleting a user also revokes their entry. */
  private Optional<Integer> entryNumber(User user) {
    List<Integer> numbers = credentials.entryNumbers(user);
    return numbers.contains(user.number())
        ? Optional.of(user.number())
        : numbers.stream().findFirst();
  }

  /**
   * Saves a user, or returns why that failed. The user keeps their number unless it has been used.
   */
  private Optional<String> claimAndSave(User user) {
    Optional<Integer> entry = entryNumber(user);
    if (entry.isPresent()) {
      return save(user, entry.get());
    }
    authors.skipNumbersBefore(user.number());
    return switch (pipeline.saveItem(credentials::claimNumber)) {
      case CredentialStore.Claimed(int number) -> save(user, number);
      case CredentialStore.Full _ -> Optional.of(FULL);
      case CredentialStore.Unsaved unsaved -> throw pipeline.stopped(unsaved.reason());
    };
  }

  private Optional<String> save(User user, int number) {
    PackedUser packed = PackedUser.of(user.copyAs(number, 1));
    return switch (pipeline.saveItem(() -> credentials.users().put(packed))) {
      case CredentialStore.Unsaved unsaved -> throw pipeline.stopped(unsaved.reason());
      case UserStore.Refused.EMAIL_TAKEN -> Optional.of(EMAIL_TAKEN);
      case UserStore.Refused.FULL -> Optional.of(FULL);
      case UserStore.Refused _ when credentials.users().latest().withId(user.id()).isEmpty() ->
          Optional.of(IDENTITY_TAKEN); // The user has signed in here in the meantime.
      case UserStore.Done _, UserStore.Refused _ -> {
        // A refusal means that an unconfirmed attempt was saved.
        authors.add(user.number(), number);
        audit.userCreated(number, user.profile());
        removed.recordImport(user.id().text());
        yield Optional.empty();
      }
    };
  }
}

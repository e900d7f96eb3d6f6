package gotourl.server;

import static gotourl.concurrent.Blocking.await;

import gotourl.access.ApiKey;
import gotourl.access.ApiKeyService;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.journal.FileDisk;
import gotourl.link.UnreachableException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Manages the admin secret, which grants full access. It comes from a setting, or is generated at
 * the first start or by a reset. A generated secret is written to a file that only the operator can
 * read, and is otherwise shown only on a terminal.
 *
 * <p>The file is written before the secret is saved in the store. If the server stops in between,
 * the next start generates another.
 */
public final class AdminApiKey {

  /**
   * The name of the file in the data directory that holds the generated admin secret. Commands on
   * this machine read the file, but the server never does.
   */
  public static final String FILE = "admin-secret";

  private static final String RESTORED_NAME = "local commands after a restore";

  private static final String STILL_VALID =
      "the earlier key \"" + RESTORED_NAME + "\" may still be valid";

  private AdminApiKey() {}

  /**
   * Activates the configured admin secret, unless it was revoked. If no admin secret is configured
   * and no API key has full access, generates a new admin secret. A failure to save the secret is
   * logged and does not prevent startup.
   */
  public static void atStart(
      Configuration configuration, ApiKeyService secrets, Terminal terminal) {
    try {
      setUp(configuration, secrets, terminal);
    } catch (CommandException | UnsavedException e) {
      postpone(e);
    }
  }

  private static void setUp(Configuration configuration, ApiKeyService secrets, Terminal terminal)
      throws CommandException, UnsavedException {
    Optional<ApiKey> given = configuration.adminSecret();
    if (given.isPresent()) {
      activate(given.get(), secrets);
    } else if (secrets.hasNoAdmin()) {
      log().log(Level.INFO, create(configuration.store().directory(), secrets, terminal));
    }
  }

  /** Returns whether a start has to save another admin secret. */
  public static boolean isOutdated(Configuration configuration, ApiKeyService secrets) {
    return configuration
        .adminSecret()
        .map(given -> !secrets.isAdmin(given) && !secrets.isBarred(given))
        .orElseGet(secrets::hasNoAdmin);
  }

  private static void postpone(Exception failure) {
    log().log(Level.WARNING, failure.getMessage() + "; this will be retried at the next start");
  }

  /**
   * Like {@link #atStart}, but for a server in a cluster. The caller must ensure that no other
   * server runs this step at the same time, if the secret {@link #isOutdated}. If another server
   * generated the admin secret, this method logs where to find the secret.
   *
   * @throws UnreachableException if the cluster did not confirm the new secret. The server must not
   *     accept API keys yet, because a replaced secret may still be active.
   */
  public static void atStartInCluster(
      Configuration configuration, ApiKeyService secrets, Terminal terminal) {
    boolean isFirst = secrets.hasNoAdmin();
    try {
      setUp(configuration, secrets, terminal);
    } catch (UnsavedException e) {
      throw new UnreachableException(String.valueOf(e.getMessage()), e.retryAfter, e);
    } catch (CommandException e) {
      postpone(e);
    }
    Path file = configuration.store().directory().toAbsolutePath().resolve(FILE);
    if (!isFirst && configuration.adminSecret().isEmpty() && Files.notExists(file)) {
      log()
          .log(
              Level.INFO,
              "the cluster already has an admin secret, in the file "
                  + FILE
                  + " in the data directory of the server that generated it; to run commands "
                  + "here, copy that file to "
                  + file
                  + " or use \"goto login\"");
    }
  }

  private static void activate(ApiKey secret, ApiKeyService secrets)
      throws CommandException, UnsavedException {
    if (secrets.isAdmin(secret)) {
      return;
    }
    if (secrets.isBarred(secret)) {
      log()
          .log(
              Level.WARNING,
              Setting.ADMIN_SECRET.environmentName()
                  + " contains a revoked API key and grants no access; generate a new one "
                  + "with \"goto secrets new\", set it and restart the server");
    } else {
      replace(secret, secrets);
      log().log(Level.INFO, Setting.ADMIN_SECRET.environmentName() + " is now the admin secret");
    }
  }

  /**
   * Generates a new admin secret that replaces the old one, and the key in its file after a
   * restore.
   *
   * @return a message that names the file; the value itself is only shown on a terminal
   */
  public static String generate(Path directory, ApiKeyService secrets, Terminal terminal)
      throws CommandException {
    try {
      String message = create(directory, secrets, terminal);
      if (!revokeRestoredKey(secrets)) {
        throw new CommandException(
            "the admin secret was replaced, but " + STILL_VALID + "; run the command again");
      }
      return message;
    } catch (UnsavedException e) {
      throw new CommandException(
          e.getMessage() + (e.mayBeSaved ? "; run the command again" : ""), e);
    }
  }

  private static String create(Path directory, ApiKeyService secrets, Terminal terminal)
      throws CommandException, UnsavedException {
    ApiKey secret = ApiKey.random(new SecureRandom());
    Path file = directory.toAbsolutePath().resolve(FILE);
    try {
      // Write the file first: an active secret that nobody knows would be useless.
      PrivateFile.write(directory, FILE, secret.reveal() + "\n");
      try {
        replace(secret, secrets);
      } catch (CommandException | UnsavedException e) {
        if (!(e instanceof UnsavedException unsaved && unsaved.mayBeSaved)) {
          FileDisk.openExisting(directory).delete(FILE);
        }
        throw e;
      }
    } catch (IOException e) {
      throw new CommandException(
          "cannot write the admin secret to " + file + ": " + e.getMessage(), e);
    }
    if (terminal.isInteractive().getAsBoolean()) {
      terminal.println("admin secret: " + secret.reveal());
    }
    return "a new admin secret is in "
        + file
        + "; local commands use it automatically, and on other machines you can enter it with "
        + "\"goto login\"";
  }

  /**
   * Writes the file with an additional admin key after a restore, because a replica only has the
   * hash of the admin secret. The key from an earlier restore is revoked, since its file was lost
   * too.
   *
   * @return a message for the operator, or empty if the file has a valid key
   */
  static Optional<String> forLocalCommands(Path directory, ApiKeyService secrets) {
    if (hasValidFile(directory, secrets)) {
      return Optional.empty();
    }
    if (!revokeRestoredKey(secrets)) {
      log().log(Logger.Level.WARNING, "After the restore, " + STILL_VALID + ".");
    }
    NewCredential wanted =
        new NewCredential(RESTORED_NAME, Set.of(Scope.ADMIN), CredentialLimits.NONE, null);
    String failure = "the key was not saved";
    if (await(secrets.create(wanted)) instanceof ApiKeyService.Created created) {
      try {
        PrivateFile.write(directory, FILE, created.secret().reveal() + "\n");
        return Optional.of(
            "the earlier admin secret still works, and "
                + FILE
                + " has an additional key for local commands");
      } catch (IOException e) {
        failure = String.valueOf(e.getMessage());
      }
    }
    return Optional.of(
        "local commands need \"goto login\" with the earlier admin secret, because "
            + FILE
            + " cannot be written: "
            + failure);
  }

  private static boolean hasValidFile(Path directory, ApiKeyService secrets) {
    try {
      return ApiKey.parse(Files.readString(directory.resolve(FILE)).strip())
          .flatMap(key -> secrets.find(key.hash()))
          .isPresent();
    } catch (IOException missing) {
      return false;
    }
  }

  /** Returns false if a revocation was not saved. */
  private static boolean revokeRestoredKey(ApiKeyService secrets) {
    return secrets.list().stream()
        .map(StoredCredential::credential)
        .filter(key -> key.name().equals(RESTORED_NAME))
        .map(key -> await(secrets.revoke(key.number())))
        .noneMatch(CredentialStore.Unsaved.class::isInstance);
  }

  private static void replace(ApiKey secret, ApiKeyService secrets)
      throws CommandException, UnsavedException {
    switch (await(secrets.replaceAdminSecret(secret))) {
      case CredentialStore.New kept -> {}
      case CredentialStore.Full full ->
          throw new CommandException(
              "the admin secret was not saved: the limit on API keys has been reached");
      case CredentialStore.Unsaved unsaved -> throw new UnsavedException(unsaved);
    }
  }

  /** Thrown if the store failed to save the secret, but a retry may succeed. */
  private static final class UnsavedException extends Exception {

    private final Duration retryAfter;
    private final boolean mayBeSaved;

    UnsavedException(CredentialStore.Unsaved unsaved) {
      super(
          unsaved.mayBeSaved()
              ? unsaved.reason() + ", so the admin secret may have been replaced"
              : "the admin secret was not saved: " + unsaved.reason());
      retryAfter = unsaved.retryAfter();
      mayBeSaved = unsaved.mayBeSaved();
    }
  }

  private static Logger log() {
    return System.getLogger("gotourl.cli");
  }
}

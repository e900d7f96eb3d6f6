package gotourl.acme;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.security.KeyPair;
import java.util.List;
import org.shredzone.acme4j.Account;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeServerException;

/** Finds the ACME account that belongs to a key, or registers a new one. */
final class AccountRegistry {

  private static final Logger LOG = System.getLogger(CertificateManager.class.getName());

  private static final String UNKNOWN = "accountDoesNotExist";

  private AccountRegistry() {}

  static Login login(AcmeOptions options, Session session, KeyPair key) throws AcmeException {
    URI contact = URI.create("mailto:" + options.email());
    try {
      Login login = new AccountBuilder().onlyExisting().useKeyPair(key).createLogin(session);
      update(login.getAccount(), contact);
      return login;
    } catch (AcmeServerException e) {
      if (!AcmeErrors.isOfType(e, UNKNOWN)) {
        throw e;
      }
    }
    AccountBuilder builder =
        new AccountBuilder().addContact(contact).agreeToTermsOfService().useKeyPair(key);
    options
        .binding()
        .ifPresent(binding -> builder.withKeyIdentifier(binding.keyId(), binding.key()));
    Login login = builder.createLogin(session);
    String settings =
        session
            .getMetadata()
            .getTermsOfService()
            .map(at -> " and agreed to its terms of service: " + at)
            .orElse("");
    LOG.log(Level.INFO, "created an ACME account at " + options.directory() + settings);
    return login;
  }

  /**
   * Updates the account's contact address. The update is skipped if the account has no address,
   * because some certificate authorities do not store one.
   */
  private static void update(Account account, URI contact) throws AcmeException {
    List<URI> known = account.getContacts();
    if (!known.isEmpty() && !known.equals(List.of(contact))) {
      Account.EditableAccount changed = account.modify();
      changed.getContacts().clear();
      changed.getContacts().add(contact);
      changed.commit();
    }
  }
}

package gotourl.api.endpoint;

import gotourl.access.Credential;
import gotourl.access.Ownership;
import gotourl.access.Scope;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The authenticated client of a request.
 *
 * @param credential the client's permissions when the request began
 * @param current reloads the credential without updating its last-used time; may block
 */
public record Caller(Credential credential, Proof proof, Supplier<Optional<Credential>> current) {

  /** The authentication method: an API key, a browser session or a trusted proxy. */
  public enum Proof {
    SECRET,
    SESSION,
    PROXY
  }

  /** Returns whether the caller may still do everything that it could when the call began. */
  public boolean hasAccess() {
    return current
        .get()
        .filter(now -> now.number() == credential.number())
        .filter(now -> credential.scopes().stream().allMatch(now::allows))
        .filter(now -> now.limits().allowsDomains(credential.limits().domains()))
        .filter(now -> keepsLinks(now.ownership()))
        .isPresent();
  }

  private boolean keepsLinks(Ownership now) {
    boolean mayChange = credential.allows(Scope.CREATE) || credential.allows(Scope.WRITE);
    return now.seesAllOf(credential.ownership())
        && (!mayChange || now.changesAllOf(credential.ownership()));
  }
}

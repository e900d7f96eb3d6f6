package gotourl.api.access;

import gotourl.access.CreationQuotas;
import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.audit.AuditLog;
import gotourl.link.code.DomainKey;
import java.time.Duration;
import java.util.Set;

/**
 * Authorizes the creation of links outside the API, with the same scopes, limits and quotas.
 * Thread-safe and non-blocking.
 */
public final class CreationAuthorization {

  private final CreationQuotas quotas;
  private final AuditLog audit;

  CreationAuthorization(CreationQuotas quotas, AuditLog audit) {
    this.quotas = quotas;
    this.audit = audit;
  }

  /**
   * Counts a link against the quota and returns zero, or returns how long to wait for the quota.
   */
  public Duration take(Credential credential) {
    return quotas.take(credential);
  }

  /**
   * Returns whether the credential may create untagged links in the default domain, ignoring quota.
   */
  public static boolean mayCreate(Credential credential) {
    return credential.allows(Scope.CREATE)
        && credential.limits().allowsDomain(DomainKey.DEFAULT_NAME)
        && credential.limits().allowsTags(Set.of());
  }

  /** Returns the audit log, whose methods block. */
  public AuditLog audit() {
    return audit;
  }

  public void refund(Credential credential) {
    quotas.refund(credential);
  }

  public static boolean isApiKeyParameter(String parameter) {
    return BearerAuthentication.isApiKeyParameter(parameter);
  }
}

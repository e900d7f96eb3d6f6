package gotourl.audit;

import gotourl.access.Credential;
import gotourl.access.ExternalIdentity;
import gotourl.access.ExternalUserListener;
import gotourl.access.User;
import gotourl.access.UserProfile;
import gotourl.audit.AuditLog.SignInMethod;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Records the changes to users and sessions that come from an identity provider or a proxy. */
public record ExternalUserAudit(AuditLog log) implements ExternalUserListener {

  @Override
  public void saved(Optional<User> before, User after) {
    List<AuditChange> changes =
        AuditChange.between(before.map(ExternalUserAudit::fields).orElse(Map.of()), fields(after));
    if (changes.isEmpty()) {
      return;
    }
    SignInMethod source = after.isProxyUser() ? SignInMethod.PROXY : SignInMethod.OIDC;
    var _ =
        log.by(AuditParty.server(""), "")
            .tryRecord(
                before.isEmpty() ? AuditAction.USER_CREATED : AuditAction.USER_UPDATED,
                AuditParty.user(after.number(), after.profile().name()),
                changes,
                Map.of("source", source.label()));
  }

  /** Records that the provider, from this IP address, has ended one of a user's sessions. */
  public void signedOut(Credential user, String ip) {
    log.by(AuditParty.server(""), ip)
        .record(
            AuditAction.SESSION_REVOKED,
            AuditParty.of(user),
            Map.of("source", SignInMethod.OIDC.label()));
  }

  private static Map<String, Object> fields(User user) {
    UserProfile profile = user.profile();
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", profile.name());
    if (!profile.email().isEmpty()) {
      fields.put("email", profile.email());
    }
    fields.put("role", profile.role().label());
    fields.put("groups", profile.groups());
    user.identity().map(ExternalIdentity::subject).ifPresent(sub -> fields.put("subject", sub));
    return fields;
  }
}

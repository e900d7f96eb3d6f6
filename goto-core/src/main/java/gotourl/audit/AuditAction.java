package gotourl.audit;

import java.util.List;
import java.util.stream.Stream;

/**
 * The actions that the audit log records. The part before the dot is the action's category.
 *
 * <p>An edit that changes nothing is not recorded. Each step of a handover is one event. The target
 * of an event about a personal API key is its user. A change to a user's passkeys is {@link
 * #USER_UPDATED}, and the detail {@code source} marks changes that come from an identity provider
 * or a proxy.
 */
public enum AuditAction {
  SESSION_STARTED("session.started"),
  SESSION_FAILED("session.failed"),
  SESSION_ENDED("session.ended"),
  SESSION_REVOKED("session.revoked"),
  SESSION_LINK_CREATED("session.link-created"),
  USER_INVITED("user.invited"),
  USER_CREATED("user.created"),
  USER_UPDATED("user.updated"),
  USER_DELETED("user.deleted"),
  USER_SIGNED_OUT("user.signed-out"),
  USER_LINK_CREATED("user.link-created"),
  USER_PASSWORD_CHANGED("user.password-changed"),
  USER_TWO_FACTOR_ENABLED("user.two-factor-enabled"),
  USER_TWO_FACTOR_DISABLED("user.two-factor-disabled"),
  USER_TWO_FACTOR_RESET("user.two-factor-reset"),
  USER_TWO_FACTOR_FAILED("user.two-factor-failed"),
  USER_RECOVERY_CODES_CREATED("user.recovery-codes-created"),
  USER_RECOVERY_CODE_USED("user.recovery-code-used"),
  USER_LINKS_HANDED_OVER("user.links-handed-over"),
  KEY_CREATED("key.created"),
  KEY_REVOKED("key.revoked"),
  KEY_RESET("key.reset"),
  DOMAIN_CREATED("domain.created"),
  DOMAIN_UPDATED("domain.updated"),
  DOMAIN_DELETED("domain.deleted"),
  TAG_DELETED("tag.deleted"),
  WEBHOOK_CREATED("webhook.created"),
  WEBHOOK_UPDATED("webhook.updated"),
  WEBHOOK_DELETED("webhook.deleted"),
  WEBHOOK_SECRET_ROTATED("webhook.secret-rotated"),
  SHARE_CREATED("share.created"),
  SHARE_UPDATED("share.updated"),
  SHARE_REVOKED("share.revoked"),
  SETTINGS_CHANGED("settings.changed"),
  SETTINGS_SCOPES_CHANGED("settings.scopes-changed"),
  DATA_EXPORTED("data.exported"),
  DATA_BACKUP_STARTED("data.backup-started"),
  DATA_REPLACEMENT_STARTED("data.replacement-started"),
  AUDIT_IMPORTED("audit.imported"),
  AUDIT_INTERRUPTED("audit.interrupted");

  private final String label;

  AuditAction(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }

  /** Returns the values that a query can filter by: all categories and actions. */
  public static List<String> filters() {
    return Stream.of(values())
        .flatMap(each -> Stream.of(each.label.substring(0, each.label.indexOf('.')), each.label))
        .distinct()
        .toList();
  }
}

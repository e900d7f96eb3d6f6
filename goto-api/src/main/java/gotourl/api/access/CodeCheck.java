package gotourl.api.access;

import gotourl.access.TwoFactorService;
import gotourl.access.User;
import gotourl.access.UserException;
import gotourl.api.message.ApiRequest;
import gotourl.audit.AuditAction;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditParty;
import gotourl.json.RequestValues;
import java.util.Map;

/** Checks the two-factor code of a request, and records wrong codes and used recovery codes. */
record CodeCheck(TwoFactorService twoFactor, AuditLog audit) {

  /** Requires a code if the user has a second factor. Their password or link must be valid. */
  void require(ApiRequest call, User verified, RequestValues body) throws UserException {
    if (verified.secondFactor().isEmpty()) {
      return;
    }
    try {
      if (twoFactor.redeem(verified, body.find(AccountJson.CODE).orElse(""))) {
        record(call, AuditAction.USER_RECOVERY_CODE_USED, verified);
      }
    } catch (UserException e) {
      if (e.reason() == UserException.Reason.WRONG_CODE) {
        audit
            .by(AuditParty.ANONYMOUS, call.clientIp())
            .record(AuditAction.USER_TWO_FACTOR_FAILED, party(verified), Map.of());
      }
      throw e;
    }
  }

  /** Records what a user has done to their own account, in a request that needs no session. */
  void record(ApiRequest call, AuditAction action, User user) {
    audit.by(party(user), call.clientIp()).record(action, party(user), Map.of());
  }

  static AuditParty party(User user) {
    return AuditParty.user(user.number(), user.profile().name());
  }
}

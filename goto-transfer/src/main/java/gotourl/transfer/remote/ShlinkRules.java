package gotourl.transfer.remote;

import static gotourl.transfer.remote.RemoteEndpoint.encoded;

import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.remote.RemoteAttempt.Done;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the redirect rules of Shlink's links. The method depends on the version:
 *
 * <pre>
 *   Shlink          field that indicates rules
 *   before 3.5      none: there are no rules
 *   3.5 to 3.7      deviceLongUrls
 *   4.0 to 4.2      none: rules need a request for each link
 *   from 4.3        hasRedirectRules
 * </pre>
 *
 * Only versions before 4.0 have visitsCount.
 */
final class ShlinkRules {

  /** Shlink's device types. The order is irrelevant, because a visitor matches at most one. */
  private static final List<String> DEVICES = List.of("android", "ios", "desktop");

  private final RemoteApiClient api;

  ShlinkRules(RemoteApiClient api) {
    this.api = api;
  }

  /** Returns the link's redirect rules in priority order. */
  List<RuleText> of(JsonMembers link) throws IOException, InvalidRowException {
    if (link.has("deviceLongUrls")) {
      return ofDevices(link.object("deviceLongUrls"));
    }
    return link.flag("hasRedirectRules", !link.has("visitsCount"))
        ? fetch(link.text("shortCode"), link.text("domain"))
        : List.of();
  }

  private static List<RuleText> ofDevices(JsonMembers targets) throws InvalidRowException {
    List<RuleText> rules = new ArrayList<>();
    for (String device : DEVICES) {
      String target = targets.text(device);
      if (!target.isEmpty()) {
        rules.add(new RuleText(target, List.of(ShlinkCondition.onDevice(device))));
      }
    }
    return rules;
  }

  private List<RuleText> fetch(String code, String domain) throws IOException, InvalidRowException {
    Done response = api.fetch(path(code, domain));
    return switch (response) {
      case Done.Success(JsonMembers members) -> read(members);
      case Done.Refused(int status) when status == RemoteAttempt.NOT_FOUND ->
          throw new InvalidRowException(
              "Shlink could not find the link's redirect rules; if the link still exists,"
                  + " recreate it manually");
      case Done.Refused(int status) -> throw api.refused(status);
    };
  }

  private static String path(String code, String domain) {
    return ShlinkSource.path(code)
        + "/redirect-rules"
        + (domain.isEmpty() ? "" : "?domain=" + encoded(domain));
  }

  private static List<RuleText> read(JsonMembers response) throws InvalidRowException {
    if (!response.has("redirectRules")) {
      throw new InvalidRowException("Shlink did not return the link's redirect rules");
    }
    List<RuleText> rules = new ArrayList<>();
    for (JsonMembers rule : response.objects("redirectRules")) {
      List<ConditionText> conditions = new ArrayList<>();
      for (JsonMembers condition : rule.objects("conditions")) {
        conditions.add(ShlinkCondition.read(condition));
      }
      if (!conditions.isEmpty()) { // In Shlink, a rule without conditions never matches.
        rules.add(new RuleText(rule.text("longUrl"), conditions));
      }
    }
    return rules;
  }
}

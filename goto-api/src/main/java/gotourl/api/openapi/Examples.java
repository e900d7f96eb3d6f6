package gotourl.api.openapi;

/** The example bodies in the OpenAPI document, each named after the schema that it illustrates. */
final class Examples {

  private static final String LINK =
      """
      {"shortCode": "docs", "shortUrl": "https://go.example/docs", "longUrl": "https://example.org/manual", "domain": null,
       "title": "Manual", "note": null, "tags": ["manuals"], "enabled": true, "validSince": null, "validUntil": null,
       "forwardQuery": false, "redirectStatus": null, "cacheSeconds": 0, "crawlable": false, "maxVisits": null, "rules": [],
       "hasPassword": false, "version": 1, "author": 1, "createdAt": "2026-01-31T12:00:00.000Z",
       "changedAt": "2026-01-31T12:00:00.000Z", "state": "active", "clicks": {"total": 0, "bots": 0, "last": null},
       "visitsCounted": 0, "importedVisits": 0, "movedTo": null, "formerCodes": [],
       "ogTitle": null, "ogDescription": null, "ogImage": null, "extraPath": "none", "template": null,
       "aliases": [], "owner": null, "private": false, "archived": false, "confirmVisit": false, "expiredUrl": null,
       "externalId": null, "ownerName": null, "authorName": null}\
      """;

  private static final String JOB =
      """
      {"id": 7, "kind": "import", "state": "done", "what": "the upload", "author": 1, "begunAt": "2026-01-31T12:00:00.000Z",
       "endedAt": "2026-01-31T12:00:02.000Z", "done": 120, "message": null,
       "rows": {"new": 119, "same": 0, "replaced": 0, "renamed": 0, "taken": 1, "refused": 0}}\
      """;

  /** The JSON fields shared by the API key and session examples. */
  private static final String IDENTITY =
      """
      "number": 2, "name": "shop", "scopes": ["create", "read"], "tags": [], "creationsPerHour": null, "domains": null\
      """;

  private static final String KEY_DETAILS =
      """
      "expiresAt": null, "createdAt": "2026-01-31T12:00:00.000Z", "lastUsedAt": null, "proxyUser": false,
      "compatibilityOnly": false, "timeLimitedTokens": false\
      """;

  private static final String SHARE =
      """
      {"id": "4f9c2a71d03b", "url": "https://go.example/-/#/shared?token=TOKEN", "shortCode": "docs", "domain": null,
       "shortUrl": "https://go.example/docs", "tag": null, "zone": "Europe/Berlin", "createdAt": "2026-01-31T12:00:00.000Z",
       "createdBy": "user:5d1e0c7a93b4", "createdByName": "Ada Lovelace", "active": true,
       "utmCampaign": null, "name": "Manual", "period": "90d", "hasPassword": false, "domains": null}\
      """;

  private static final String UTM_TEMPLATE =
      """
      {"name": "Newsletter", "source": "newsletter", "medium": "email", "campaign": null, "term": null, "content": null}\
      """;

  private static final String USER =
      """
      {"number": 3, "id": "user:5c1f0e7a92b4", "name": "Ada Lovelace", "email": "ada@example.org", "role": "editor",
       "groups": ["marketing"], "disabled": false, "signIn": "password", "subject": null,
       "hasPassword": true, "createdAt": "2026-01-31T12:00:00.000Z", "lastSignInAt": "2026-01-31T12:30:00.000Z",
       "invitationExpiresAt": null, "passkeys": [], "keys": []}\
      """;

  private static final String WEBHOOK_FIELDS =
      """
      "id": "7d41c09be2a5", "url": "https://crm.example/hooks/goto", "description": "CRM", "events": ["link.created"],
      "domains": [], "tags": ["sales"], "enabled": true, "createdAt": "2026-01-31T12:00:00.000Z", "state": "active", "gone": false,
      "pendingEvents": 0, "backlogBytes": 0, "droppedEvents": 0, "failingSince": null, "lastError": null, "lastSuccessAt": null,
      "format": "json", "headerName": null\
      """;

  private static final String DELIVERY_FIELDS =
      """
      "id": "b3a90c5e17f2d846", "eventId": "evt_5c1f0e7a92b4d038", "type": "link.created", "time": "2026-01-31T12:00:00.000Z",
      "attempt": 1, "succeeded": true, "status": 200, "error": null, "response": "ok", "durationMillis": 84, "eventCount": 1\
      """;

  private Examples() {}

  /** Returns all examples as a JSON object. {@code domain} is the example of a domain. */
  static String json(String domain) {
    return """
    {"Link": {"value": %1$s},
     "LinkPage": {"value": {"links": [%1$s], "next": null}},
     "LinkHistory": {"value": {"versions": [%1$s]}},
     "NewLink": {"value": {"longUrl": "https://example.org/manual", "shortCode": "docs", "title": "Manual", "tags": ["manuals"]}},
     "NewLinks": {"value": [{"longUrl": "https://example.org/manual", "shortCode": "docs"}, {"longUrl": "https://example.org/sale"}]},
     "LinkChange": {"value": {"longUrl": "https://example.org/manual/v2", "title": null}},
     "LinkRow": {"value": {"shortCode": "docs", "enabled": false}},
     "LinkRows": {"value": [{"shortCode": "docs", "enabled": false}, {"shortCode": "sale", "remove": "bin"}]},
     "RowResult": {"value": {"row": 1, "status": 200, "shortCode": "docs", "shortUrl": "https://go.example/docs"}},
     "RowResults": {"value": [{"row": 1, "status": 200, "shortCode": "docs", "shortUrl": "https://go.example/docs"},
       {"row": 2, "status": 204, "shortCode": "sale"}]},
     "ApplyRow": {"value": {"link": "docs", "entry": {"shortCode": "docs", "longUrl": "https://example.org/manual"}}},
     "ApplyResult": {"value": {"row": 1, "status": 200, "saves": true,
       "changes": [{"field": "longUrl", "link": "https://example.org/docs", "file": "https://example.org/manual"}],
       "kept": [{"field": "enabled", "link": false, "file": true}]}},
     "LinkExplanation": {"value": {"shortCode": "docs", "at": "2026-01-31T12:00:00.000Z", "leadsTo": "https://example.org/manual",
       "needsPassword": false, "obstacle": null, "decidedBy": null, "rules": []}},
     "QrCodes": {"value": {"links": [{"shortCode": "docs"}, {"shortCode": "sale", "domain": "shop.example"}]}},
     "LinkSelection": {"value": {"links": [{"shortCode": "docs"}, {"shortCode": "sale", "domain": "shop.example"}]}},
     "SimulationRequest": {"value": {"urls": ["https://go.example/docs"]}},
     "SimulationResults": {"value": {"results": [{"status": 302, "location": "https://example.org/manual", "domain": "DEFAULT",
       "shortCode": "docs", "available": false, "imported": false, "link": %1$s}]}},
     "Lookup": {"value": {"matches": [{"url": "https://go.example/docs", "link": %1$s}], "suggestions": []}},
     "DisabledLinks": {"value": {"disabled": 12, "next": null}},
     "Statistics": {"value": {"from": "2026-01-31T00:00:00Z", "to": "2026-02-01T00:00:00Z", "zone": "UTC", "interval": "day",
       "clicks": 42, "bots": 3, "visitors": 30, "uniqueVisitors": 30, "clicksWithoutVisitor": 2, "visitorsEstimated": false,
       "periods": [{"from": "2026-01-31T00:00:00Z", "clicks": 42, "visitors": 30}],
       "previous": {"from": "2026-01-30T00:00:00Z", "to": "2026-01-31T00:00:00Z", "clicks": 0, "bots": 0, "visitors": 0,
         "uniqueVisitors": 0, "clicksWithoutVisitor": 0, "visitorsEstimated": false},
       "by": {"country": {"values": [{"value": "DE", "clicks": 40}], "others": 2}}}},
     "ClickEvents": {"value": "retry: 1000\\n\\ndata: {\\"total\\":45,\\"bots\\":3}\\n\\n"},
     "ClickPage": {"value": {"next": null, "clicks": [{"time": "2026-01-31T12:00:00.000Z", "shortCode": "docs", "domain": null,
       "externalId": null, "orphan": null, "target": 0, "bot": false, "referrer": "news.example", "referrerPage": "news.example/today",
       "country": "DE", "language": "de", "browser": "firefox", "system": "linux", "device": "desktop", "visitor": 3665878153,
       "rule": "default", "utmSource": null, "utmMedium": null, "utmCampaign": "spring", "qr": false, "region": null, "city": null,
       "path": null, "source": "news.example", "channel": "other", "channelGroup": "other"}]}},
     "ImportedVisits": {"value": {"importedVisits": 6941, "exact": true}},
     "Destinations": {"value": {"rules": [{"id": "0a1b2c3d", "longUrl": "https://example.org/b", "variant": true}],
       "defaults": [{"longUrl": "https://example.org/a", "variant": true, "current": false, "clicks": 45}]}},
     "DeletedClicks": {"value": {"deleted": 45}},
     "Share": {"value": %6$s},
     "ShareList": {"value": {"shares": [%6$s]}},
     "NewShare": {"value": {"shortCode": "docs", "zone": "Europe/Berlin"}},
     "UtmTemplate": {"value": %7$s},
     "UtmTemplateList": {"value": {"templates": [%7$s]}},
     "UtmParameters": {"value": {"source": "newsletter", "medium": "email"}},
     "Tag": {"value": {"name": "guides", "links": 12}},
     "TagPage": {"value": {"tags": [{"name": "manuals", "links": 12}], "next": null}},
     "TagChange": {"value": {"name": "guides"}},
     "OwnerList": {"value": {"owners": [
       {"owner": "user:4f9c2a71d03b", "name": "Ada Lovelace", "email": "ada@example.org"},
       {"owner": "group:marketing", "name": "marketing", "email": null}]}},
     "Handover": {"value": {"from": "ada@example.org", "to": "group:marketing"}},
     "Effects": {"value": {"effects": [{"type": "share-revoked", "permanent": true, "count": 1, "items": [{"id": "4f9c2a71d03b", "name": "Spring sale"}]}]}},
     "HandoverStep": {"value": {"changed": 12, "done": true}},
     "Domain": {"value": %2$s},
     "DomainList": {"value": {"domains": [%2$s]}},
     "NewDomain": {"value": {"name": "go.example", "caseSensitive": false, "baseUrlRedirect": "https://example.org/"}},
     "DomainChange": {"value": {"unknownRedirect": "https://example.org/not-found"}},
     "Webhook": {"value": {%9$s}},
     "WebhookWithSecret": {"value": {%9$s, "secret": "whsec_…"}},
     "WebhookList": {"value": {"webhooks": [{%9$s}]}},
     "NewWebhook": {"value": {"url": "https://crm.example/hooks/goto", "description": "CRM", "events": ["link.created"], "tags": ["sales"]}},
     "WebhookChange": {"value": {"enabled": false}},
     "Delivery": {"value": {%10$s}},
     "DeliveryDetails": {"value": {%10$s, "request": "{\\"type\\":\\"link.created\\",…}"}},
     "DeliveryList": {"value": {"deliveries": [{%10$s}]}},
     "Job": {"value": %3$s},
     "JobList": {"value": {"jobs": [%3$s]}},
     "Replacement": {"value": {"mode": "host", "find": "old.example", "replace": "new.example"}},
     "ReplacementPreview": {"value": {"replaced": 1, "refused": 0, "exact": true, "next": null, "examples": [
       {"shortUrl": "https://go.example.com/docs", "before": "https://old.example/docs", "after": "https://new.example/docs", "error": null}]}},
     "ReportLine": {"value": {"progress": {"pass": 1, "done": 12000, "total": 30000}}},
     "JobRow": {"value": {"row": "line 14", "shortCode": "docs", "outcome": "taken", "words": "the code is already in use"}},
     "NewSecret": {"value": {"name": "shop", "scopes": ["create", "read"]}},
     "MadeSecret": {"value": {%4$s, %5$s, "secret": "goto_…"}},
     "SecretList": {"value": {"secrets": [{%4$s, %5$s}], "revoked": []}},
     "User": {"value": %8$s},
     "UserPage": {"value": {"users": [%8$s], "next": null}},
     "GroupList": {"value": {"groups": [{"name": "marketing", "users": 12}]}},
     "AuditPage": {"value": {"events": [{"id": "019c13ec9e003f9a41c07b52", "time": "2026-01-31T12:00:00.000Z", "action": "user.updated",
       "actor": {"type": "key", "number": 1, "name": "admin"}, "ip": "192.0.2.7", "target": {"type": "user", "number": 2, "name": "Ada Lovelace"},
       "changes": [{"field": "role", "from": "editor", "to": "viewer"}], "details": {}, "imported": false}], "next": null, "warning": null}},
     "NewUser": {"value": {"name": "Ada Lovelace", "email": "ada@example.org", "role": "editor"}},
     "NewProxyUser": {"value": {"subject": "ada", "domains": ["DEFAULT"]}},
     "PasswordCheck": {"value": {"name": "Ada Lovelace", "email": "ada@example.org", "newPassword": "correct horse battery"}},
     "InvitationCheck": {"value": {"invitation": "TOKEN"}},
     "InvitationState": {"value": {"valid": true}},
     "UserChange": {"value": {"role": "viewer"}},
     "PasswordChange": {"value": {"currentPassword": "correct horse battery", "newPassword": "a much better passphrase"}},
     "IdentityRequest": {"value": {"currentPassword": "correct horse battery"}},
     "IdentityRedirect": {"value": {"url": "https://id.example/authorize?response_type=code&client_id=goto"}},
     "NewPersonalKey": {"value": {"name": "laptop", "scopes": ["create", "read"], "currentPassword": "correct horse battery"}},
     "PersonalKey": {"value": {"id": "4f9c2a71d03b58e6", "name": "laptop", "scopes": ["create", "read"],
       "createdAt": "2026-01-31T12:00:00.000Z", "expiresAt": null, "lastUsedAt": null, "secret": "goto_…"}},
     "PasswordConfirmation": {"value": {"currentPassword": "correct horse battery"}},
     "PasskeyOptions": {"value": {"publicKey": {"challenge": "AAABnBPs…", "timeout": 600000, "rpId": "go.example", "userVerification": "required"}}},
     "NewPasskey": {"value": {"name": "phone", "credential": {"response": {"clientDataJSON": "eyJ0eXBl…", "attestationObject": "o2NmbXRk…"}}}},
     "PasskeyChange": {"value": {"name": "work phone"}},
     "Passkey": {"value": {"id": "9f86d081884c7d65", "name": "phone", "synced": true, "createdAt": "2026-01-31T12:00:00.000Z", "lastUsedAt": null}},
     "TwoFactorSetupRequest": {"value": {"email": "ada@example.org", "password": "correct horse battery"}},
     "TwoFactorSetup": {"value": {"secret": "GEZDGNBV…", "uri": "otpauth://totp/go.example:ada…", "qrCode": "<svg …", "setupToken": "3-1769862600-…"}},
     "TwoFactorConfirmation": {"value": {"setupToken": "3-1769862600-…", "code": "287082"}},
     "RecoveryCodes": {"value": {"recoveryCodes": ["k3vq7-mx2ab", "t5hwe-6rdpz"]}},
     "SignIn": {"value": {"secret": "goto_…"}},
     "Session": {"value": {%4$s, "signedInBy": "session", "owner": null, "owners": [],
           "changesOnlyOwnLinks": false, "seesOnlyOwnLinks": false}},
     "SessionList": {"value": {"sessions": [{"id": "4f9c2a71", "number": 2, "name": "shop", "createdAt": "2026-01-31T12:00:00.000Z",
       "lastUsedAt": "2026-01-31T12:30:00.000Z", "browser": "firefox", "system": "linux", "current": true}]}},
     "SignInMethods": {"value": {"password": true, "passkey": false}},
     "SignInLink": {"value": {"url": "https://go.example/-/#signin=TOKEN", "expiresAt": "2026-01-31T12:10:00.000Z"}},
     "NewVisitToken": {"value": {"domain": "go.example", "challenge": "CHALLENGE", "secure": true}},
     "VisitToken": {"value": {"url": "https://go.example/-/visit#TOKEN"}},
     "Server": {"value": {"name": "Goto", "version": "0.2.0", "baseUrl": "https://go.example", "startedAt": "2026-01-31T12:00:00.000Z",
       "health": [{"what": "saving", "state": "ok", "words": "Changes are being saved."}], "certificates": [], "settings": [],
       "backupDirectory": null}},
     "Problem": {"value": {"type": "urn:goto:problem:refused", "title": "A field has an invalid value", "status": 422,
       "detail": "expiredStatus must be 404 or 410.", "errors": [{"field": "expiredStatus", "reason": "must be 404 or 410"}]}}}\
    """
        .formatted(
            LINK,
            domain,
            JOB,
            IDENTITY,
            KEY_DETAILS,
            SHARE,
            UTM_TEMPLATE,
            USER,
            WEBHOOK_FIELDS,
            DELIVERY_FIELDS);
  }
}

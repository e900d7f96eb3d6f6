package gotourl.reference;

import gotourl.access.ApiKeyService;
import gotourl.access.Credential;
import gotourl.access.PackedUser;
import gotourl.access.Role;
import gotourl.access.User;
import gotourl.access.UserService;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditParty;
import gotourl.link.DocumentStore;
import gotourl.link.ShortUrls;
import gotourl.link.TagName;
import gotourl.link.code.DomainKey;
import gotourl.link.document.Share;
import gotourl.link.document.ShareHandover;
import gotourl.link.document.Shares;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.DomainWarnings;
import gotourl.reference.Effects.Kind;
import gotourl.webhook.Webhook;
import gotourl.webhook.WebhookSettings;
import gotourl.webhook.Webhooks;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds and updates everything that depends on a tag, a domain or a user. Links need no update,
 * because they refer to those by number or ID. Methods may block.
 *
 * <p>Webhooks, API keys and users keep the name of a deleted tag or domain in their limits, because
 * they would cover all links without it.
 */
public record References(
    Shares shares,
    Webhooks webhooks,
    ApiKeyService keys,
    UserService users,
    AuditLog audit,
    ShortUrls urls) {

  /** Makes webhooks and shares follow a tag that has been renamed. Returns the first failure. */
  public DocumentStore.Outcome follow(TagName from, TagName to, Consumer<Shares.Change> log) {
    DocumentStore.Outcome ofWebhooks = webhooks.administration().renameTag(from, to);
    DocumentStore.Outcome ofShares = shares.rename(from, to, log);
    return ofWebhooks instanceof DocumentStore.Done ? ofShares : ofWebhooks;
  }

  /** Saves the changes to shares that an action needs, and passes each saved one to {@code log}. */
  public DocumentStore.Outcome apply(Effects effects, Consumer<Shares.Change> log) {
    return shares.apply(effects.changes(), log);
  }

  /**
   * Returns the API keys that would lose or gain links through a rename, because they name only one
   * of the two tags. Keys cannot follow a rename, because their clients send the tag's name.
   */
  public List<Credential> keysAffectedByRenaming(TagName from, TagName to) {
    return keys.valid().stream().filter(key -> names(key, from) != names(key, to)).toList();
  }

  /**
   * Returns whether a webhook already names the new name, so that renaming back would change it.
   */
  public boolean mergesWebhookFilters(TagName from, TagName to) {
    return !from.equals(to) && !webhooks(settings -> settings.tags().contains(to)).isEmpty();
  }

  public Effects ofDeleting(TagName tag) {
    return ofLosing(
        shares.withoutTag(tag), key -> names(key, tag), settings -> settings.tags().contains(tag));
  }

  public Effects ofDeleting(NamedDomain domain) {
    String name = domain.name();
    Effects effects =
        ofLosing(
            shares.withoutDomain(name),
            key -> key.limits().domains().contains(name),
            settings -> settings.domains().contains(name));
    users
        .all()
        .after(0)
        .map(PackedUser::unpack)
        .filter(user -> user.profile().domains().contains(name))
        .forEach(user -> effects.add(Kind.USER_LOSES_DOMAIN, user.number(), user.profile().name()));
    DomainWarnings.ofDeleting(domain).ifPresent(_ -> effects.add(Kind.REDIRECTS_STOP, name, name));
    return effects;
  }

  private Effects ofLosing(
      List<Shares.Change> changes, Predicate<Credential> isKey, Predicate<WebhookSettings> isHook) {
    Effects effects = new Effects(changes);
    for (Shares.Change change : changes) {
      Kind kind = change.after().isEmpty() ? Kind.SHARE_REVOKED : Kind.SHARE_LOSES_DOMAIN;
      add(effects, kind, change.before());
    }
    keys.valid().stream()
        .filter(isKey)
        .forEach(key -> effects.add(Kind.KEY_LOSES_LINKS, key.number(), key.name()));
    webhooks(isHook).forEach(webhook -> add(effects, Kind.WEBHOOK_LOSES_EVENTS, webhook));
    return effects;
  }

  public Effects ofDeleting(User user) {
    Effects effects = new Effects(shares.withLimitOf(user.id(), user.profile().domains()));
    effects.changes().stream()
        .filter(change -> change.after().isEmpty())
        .forEach(change -> add(effects, Kind.SHARE_REVOKED, change.before()));
    user.keys().forEach(key -> effects.add(Kind.KEY_REVOKED, key.id(), key.name()));
    return effects;
  }

  /** Returns the effects of an edit, such as disabling a user or limiting them to domains. */
  public Effects ofChanging(User before, User after) {
    Effects effects = new Effects(List.of());
    Predicate<Share> worked = share -> shares.worksWithin(share, before.profile().domains());
    shares.createdBy(before.id()).stream()
        .filter(worked.and(share -> !shares.worksWithin(share, after.profile().domains())))
        .forEach(share -> add(effects, Kind.SHARE_STOPS, share));
    before.keys().stream()
        .filter(key -> after.keys().stream().noneMatch(kept -> kept.id().equals(key.id())))
        .forEach(key -> effects.add(Kind.KEY_REVOKED, key.id(), key.name()));
    if (after.profile().isDisabled()) {
      addLeftBehind(effects, after);
    }
    return effects;
  }

  /**
   * Adds what keeps working without a user. Only the audit log knows who has created an API key or
   * a webhook, so an admin also gets those whose event is gone.
   */
  public void addLeftBehind(Effects effects, User user) {
    Set<Share> ended = effects.shares();
    shares.createdBy(user.id()).stream()
        .filter(share -> !ended.contains(share) && shares.worksWithin(share, Set.of()))
        .forEach(share -> add(effects, Kind.SHARE_STAYS_PUBLIC, share));
    List<AuditParty> newerKeys =
        keys.list().stream()
            .filter(
                key -> key.isValidAt(users.now()) && !key.isAdminSecret() && !key.isRemoteUser())
            .filter(key -> key.credential().number() > user.number())
            .map(key -> AuditParty.of(key.credential()))
            .toList();
    Map<AuditParty, Webhook> newerHooks = new LinkedHashMap<>();
    webhooks(WebhookSettings::isEnabled).stream()
        .filter(webhook -> !webhook.created().isBefore(user.created()))
        .forEach(webhook -> newerHooks.put(AuditParty.webhook(webhook.id()), webhook));
    Set<AuditParty> wanted = new HashSet<>(newerKeys);
    wanted.addAll(newerHooks.keySet());
    Map<AuditParty, AuditParty> creators = audit.creatorsOf(wanted);
    Predicate<AuditParty> isListed =
        party ->
            creators.containsKey(party)
                ? creators.get(party).number() == user.number()
                : user.profile().role() == Role.ADMIN;
    for (AuditParty key : newerKeys.stream().filter(isListed).toList()) {
      Kind kind = creators.containsKey(key) ? Kind.KEY_STAYS_VALID : Kind.KEY_CREATOR_UNKNOWN;
      effects.add(kind, key.number(), key.name());
    }
    newerHooks.forEach((party, webhook) -> {
      if (isListed.test(party)) {
        boolean isKnown = creators.containsKey(party);
        add(effects, isKnown ? Kind.WEBHOOK_STAYS_ACTIVE : Kind.WEBHOOK_CREATOR_UNKNOWN, webhook);
      }
    });
  }

  public Effects ofHandover(ShareHandover handover) {
    Effects effects = new Effects(List.of());
    handover.stopped().forEach(share -> add(effects, Kind.SHARE_STOPS, share));
    handover.moved().forEach(share -> add(effects, Kind.SHARE_HANDED_OVER, share));
    return effects;
  }

  private List<Webhook> webhooks(Predicate<WebhookSettings> test) {
    return webhooks.administration().all().stream()
        .filter(webhook -> test.test(webhook.settings()))
        .toList();
  }

  private static void add(Effects effects, Kind kind, Webhook webhook) {
    WebhookSettings settings = webhook.settings();
    String name = settings.description().isEmpty() ? settings.origin() : settings.description();
    effects.add(kind, webhook.id(), name);
  }

  private void add(Effects effects, Kind kind, Share share) {
    String name = share.presentation().name();
    effects.addShare(kind, share, () -> name.isEmpty() ? subjectOf(share) : name);
  }

  private String subjectOf(Share share) {
    return switch (share.subject()) {
      case Share.OfLink shared ->
          shares.link(shared).map(link -> urls.shortUrl(link.key())).orElse(shared.code());
      case Share.OfTag(TagName tag) -> tag.text();
      case Share.OfCampaign(String name) -> name;
      case Share.OfAllLinks _ ->
          share.domains().stream()
              .map(name -> name.equals(DomainKey.DEFAULT_NAME) ? urls.base().host() : name)
              .sorted()
              .collect(Collectors.joining(", "));
    };
  }

  private static boolean names(Credential key, TagName tag) {
    return key.limits().tags().stream().map(TagName::ofStored).anyMatch(tag::equals);
  }
}

package gotourl.api.link;

import gotourl.access.CreationQuotas;
import gotourl.access.Credential;
import gotourl.access.Ownership;
import gotourl.api.endpoint.AccessScope;
import gotourl.api.link.LinkJson.Purpose;
import gotourl.api.message.ApiException;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.link.AddOptions;
import gotourl.link.Aliases;
import gotourl.link.LinkContent;
import gotourl.link.LinkService;
import gotourl.link.LinkStore.Saved;
import gotourl.link.Passwords;
import gotourl.link.Shortener;
import gotourl.link.Shortener.Shortened;
import gotourl.link.code.DomainKey;
import gotourl.link.field.LinkField;
import gotourl.owner.Owner;
import gotourl.owner.OwnerDirectory;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Creates a link from request fields, for single and bulk creation. */
final class LinkCreation {

  private final CreationQuotas quotas;
  private final Shortener shortener;
  private final OwnerDirectory owners;
  private final LinkService links;
  private final Passwords passwords;

  /** The {@code quotas} are shared between the API and all other ways of creating links. */
  LinkCreation(
      Shortener shortener,
      LinkService links,
      Passwords passwords,
      CreationQuotas quotas,
      OwnerDirectory owners) {
    this.owners = owners;
    this.quotas = quotas;
    this.shortener = shortener;
    this.links = links;
    this.passwords = passwords;
  }

  /** Validates the fields, counts the link against the quota and starts saving the link. */
  CompletionStage<Shortened> begin(
      Map<String, @Nullable Object> body,
      FieldErrors faults,
      Credential credential,
      AddOptions options)
      throws ApiException {
    FieldValidation rules = new FieldValidation(shortener, links, passwords, credential);
    LinkInput input =
        LinkJson.read(
            body, Purpose.CREATE, rules, new OwnerText(owners, credential.ownership()), faults);
    if (input.domain == null && !credential.limits().allowsDomain(DomainKey.DEFAULT_NAME)) {
      faults.add(
          FieldError.value(
              LinkField.DOMAIN.label(), "must be a domain that this API key can access"));
    }
    AccessScope.requireOwnTag(credential, input.tags(), faults);
    boolean acceptsUnowned =
        input.owner == null && credential.ownership().limit() == Ownership.Limit.NONE;
    assignOwner(input, credential, faults);
    faults.throwIfAny();
    Duration wait = quotas.take(credential);
    if (wait.isPositive()) {
      throw new ApiException(ResultMapper.quotaUsedUp(credential, wait));
    }
    return create(input, credential, acceptsUnowned ? options.alsoReusingUnowned() : options);
  }

  /** Gives the link to its creator, unless the request names another owner that is allowed. */
  private void assignOwner(LinkInput input, Credential credential, FieldErrors faults) {
    Owner owner = input.owner;
    if (owner == null) {
      input.owner = credential.ownership().user();
      return;
    }
    new AccessScope(links)
        .of(credential)
        .ownerRules()
        .checkNewLink(owner)
        .ifPresent(reason -> faults.add(OwnerText.error(LinkField.OWNER.label(), owner, reason)));
  }

  private CompletionStage<Shortened> create(
      LinkInput input, Credential credential, AddOptions options) {
    LinkContent draft = input.content(credential.number());
    DomainKey domain = input.domain == null ? links.domain() : input.domain;
    if (input.aliases.isPresent()) {
      String code = input.code == null ? "" : input.code;
      switch (Aliases.check(domain, code, draft, input.aliases.get())) {
        case Aliases.Refused refused -> {
          return CompletableFuture.completedFuture(refused);
        }
        case Aliases.Valid(LinkContent checked) -> draft = checked;
      }
    }
    return input.code == null
        ? shortener.shortenAccepted(domain, draft, input.format(), options)
        : shortener.shortenAccepted(domain, draft, input.code, options);
  }

  /** Refunds the quota if the link was not created. */
  void settle(Shortened shortened, Credential credential) {
    if (!(shortened instanceof Saved)) {
      quotas.refund(credential);
    }
  }
}

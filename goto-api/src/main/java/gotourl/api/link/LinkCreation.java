package gotourl.api.link;

import gotourl.access.CreationQuotas;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.link.LinkJson.Purpose;
import gotourl.api.message.ApiException;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.link.AddOptions;
import gotourl.link.Aliases;
import gotourl.link.DomainRules;
import gotourl.link.Domains;
import gotourl.link.ExternalId;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore.Saved;
import gotourl.link.ReuseRule;
import gotourl.link.Shortened;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.service.Passwords;
import gotourl.link.service.RepeatedCreation;
import gotourl.link.service.SeparatorRules;
import gotourl.link.service.UrlGuard;
import gotourl.owner.Owner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates a link from request fields, for single and bulk creation. */
final class LinkCreation {

  private static final ReuseRule IDENTICAL_OR_UNOWNED = ReuseRule.IDENTICAL.orUnowned();

  private final CreationQuotas quotas;
  private final Passwords passwords;
  private final Domains domains;

  /** The {@code quotas} are shared between the API and all other ways of creating links. */
  LinkCreation(Passwords passwords, CreationQuotas quotas, Domains domains) {
    this.domains = domains;
    this.quotas = quotas;
    this.passwords = passwords;
  }

  /**
   * A request whose fields are valid.
   *
   * @param equal says whether the link that has the request's external ID is returned
   */
  record Validated(
      LinkInput input,
      DomainKey domain,
      boolean namesExtraPath,
      AddOptions options,
      ReuseRule equal) {}

  Validated validate(
      Map<String, @Nullable Object> body,
      FieldErrors faults,
      CallerAccess access,
      AddOptions options)
      throws ApiException {
    FieldValidation rules = new FieldValidation(access, passwords);
    LinkInput input = LinkJson.read(body, Purpose.CREATE, rules, new OwnerText(access), faults);
    return validate(input, body.get(LinkField.EXTRA_PATH.label()) != null, faults, access, options);
  }

  /** Checks that the caller may create a link whose fields have been read. */
  Validated validate(
      LinkInput input,
      boolean namesExtraPath,
      FieldErrors faults,
      CallerAccess access,
      AddOptions options)
      throws ApiException {
    if (input.domain == null) {
      access.checkDefaultDomain(LinkField.DOMAIN.label()).ifPresent(faults::add);
    }
    access.tags().check(input.draft.metadata().tags()).ifPresent(faults::add);
    boolean acceptsUnowned = input.owner == null && access.checkNewOwner(Owner.NONE).isEmpty();
    assignOwner(input, access, faults);
    faults.throwIfAny();
    return new Validated(
        input,
        input.domain == null ? access.links().domain() : input.domain,
        namesExtraPath,
        acceptsUnowned ? options.changingReuse(ReuseRule::orUnowned) : options,
        acceptsUnowned ? IDENTICAL_OR_UNOWNED : ReuseRule.IDENTICAL);
  }

  /**
   * Returns the {@linkplain SeparatorRules#conflictKey conflict keys} of the code and aliases, and
   * the external ID.
   */
  List<Object> conflictKeys(Validated request) {
    List<Object> keys = new ArrayList<>();
    ExternalId.of(request.domain.number(), request.input.draft).ifPresent(keys::add);
    List<String> codes = new ArrayList<>(request.input.draft.metadata().aliases());
    if (request.input.code != null) {
      codes.add(request.input.code);
    }
    for (String code : codes) {
      if (LinkKey.parse(request.domain, code) instanceof LinkKey.Valid(LinkKey key)) {
        keys.add(SeparatorRules.conflictKey(key, domains.current()));
      }
    }
    return keys;
  }

  /** Counts the link against the quota and starts saving it. */
  CompletionStage<Shortened> begin(
      Validated request, RoutedCall call, CallerAccess access, UrlGuard guard) throws ApiException {
    Duration wait = quotas.take(call.credential());
    if (wait.isPositive()) {
      throw new ApiException(ResultMapper.quotaUsedUp(call.access(), wait));
    }
    return create(request, access, guard);
  }

  /** Gives the link to its creator, unless the request names another owner that is allowed. */
  private void assignOwner(LinkInput input, CallerAccess access, FieldErrors faults) {
    Owner owner = input.owner;
    if (owner == null) {
      input.draft = input.draft.withMetadata(input.draft.metadata().withOwner(access.user()));
      return;
    }
    access
        .checkNewOwner(owner)
        .ifPresent(reason -> faults.add(OwnerText.error(LinkField.OWNER.label(), owner, reason)));
  }

  private CompletionStage<Shortened> create(
      Validated request, CallerAccess access, UrlGuard guard) {
    LinkInput input = request.input;
    LinkContent draft = input.draft.withAuthor(access.author());
    List<String> aliases = draft.metadata().aliases();
    DomainKey domain = request.domain;
    if (!request.namesExtraPath) {
      List<String> codes = new ArrayList<>(aliases);
      codes.add(input.code == null ? input.format().prefix() : input.code);
      draft = DomainRules.withDefaultExtraPath(domains.current(), domain, draft, codes);
    }
    String code = Objects.requireNonNullElse(input.code, "");
    if (!aliases.isEmpty()) {
      switch (Aliases.check(domain, code, draft, aliases)) {
        case Aliases.Refused refused -> {
          return CompletableFuture.completedFuture(refused);
        }
        case Aliases.Valid(LinkContent checked) -> draft = checked;
      }
    }
    LinkContent content = draft;
    boolean hasId = !content.metadata().externalId().isEmpty();
    // Only the link with the same ID can be equal, so the index of targets has nothing to add.
    AddOptions options = hasId ? request.options.withoutReuse() : request.options;
    Supplier<CompletionStage<Shortened>> create =
        () ->
            guard.create(
                domain,
                code,
                input.format().prefix(),
                content,
                () -> access.create(domain, content, input.code, input.format(), options));
    if (!hasId) {
      return create.get();
    }
    String password = Objects.requireNonNullElse(input.password, "");
    return access.createOnce(
        new RepeatedCreation(domain, code, content, password, request.equal), passwords, create);
  }

  /** Refunds the quota if the link was not created. */
  void settle(Shortened shortened, RoutedCall call) {
    if (!(shortened instanceof Saved)) {
      quotas.refund(call.credential());
    }
  }
}

package gotourl.api.domain;

import static gotourl.concurrent.Blocking.await;

import gotourl.api.endpoint.EffectsJson;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.link.DomainRules;
import gotourl.link.Domains;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ShortUrls;
import gotourl.link.Warning;
import gotourl.link.code.DomainKey;
import gotourl.link.document.Shares;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.DomainWarnings;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import gotourl.reference.References;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code domains}: the hosts that have their own short links. A client sees only the domains
 * that it can access.
 */
final class DomainsResource {

  private final ShortUrls urls;
  private final Domains domains;
  private final References references;

  DomainsResource(ShortUrls urls, References references) {
    this.references = references;
    this.urls = urls;
    this.domains = urls.domains();
  }

  private static NamedDomain find(RoutedCall call) throws ApiException {
    return call.access()
        .findDomain(call.variable("name"))
        .orElseThrow(() -> new ApiException(noSuchDomain()));
  }

  ApiResponse list(RoutedCall call) {
    return ApiResponse.json(200, DomainJson.LIST, call.access().domains());
  }

  ApiResponse show(RoutedCall call) throws ApiException {
    return shown(200, find(call));
  }

  ApiResponse create(RoutedCall call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<String, @Nullable Object> body = ContentTypes.read(call, ContentTypes.JSON, faults);
    DomainJson.Input input =
        DomainJson.NEW_DOMAIN.read(body, new DomainJson.Input(call.access()), faults);
    if (urls.isDefaultHost(input.name())) {
      faults.add(
          FieldError.value(
              DomainJson.NAME.name(), "is already the host of the default domain (-host)"));
    }
    NamedDomain requested = input.applyTo(NamedDomain.ofDefault(call.access().links().domain()));
    if (!input.name().isEmpty()) {
      rejectLoops(requested, urls.base().at(input.name()), faults);
    }
    faults.throwIfAny();
    if (domains.current().named(input.name()).isEmpty()) {
      // A deleted domain with this name may have left shares behind.
      Shares shares = references.shares();
      StoreFailures.requireDone(shares.apply(shares.withoutDomain(input.name()), call::audit));
    }
    boolean folds =
        input
            .caseSensitive()
            .map(sensitive -> !sensitive)
            .orElse(call.access().links().domain().foldsCase());
    DomainWarnings warnings = new DomainWarnings(call.access().links());
    return switch (await(
        domains.create(input.name(), folds, requested.fallbacks(), requested.options()))) {
      case Domains.Saved(NamedDomain domain) ->
          warn(shown(201, domain), warnings.ofAdding(domain))
              .with("Location", "/" + ApiRequest.ROOT + "/domains/" + domain.name());
      case Domains.Exists(NamedDomain domain) ->
          Problem.of(
              Problem.DOMAIN_EXISTS,
              "The domain " + domain.name() + " already exists.",
              List.of(
                  FieldError.value(DomainJson.NAME.name(), "is already used by another domain")));
      case Domains.Full _ ->
          Problem.of(
              Problem.TOO_MANY_DOMAINS,
              "The limit of "
                  + Domains.MAX_DOMAINS
                  + " domains has been reached. Delete a domain first.");
      case Domains.NoRoom _ -> noRoom();
      case Unsaved unsaved -> StoreFailures.of(unsaved);
    };
  }

  /**
   * Rejects fallbacks that point to a new domain itself, which the URL policy does not know yet.
   */
  private static void rejectLoops(NamedDomain domain, BaseUrl own, FieldErrors faults) {
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(own, Set.of()));
    for (DomainOption option : DomainOption.ALL) {
      Object target = option.kind() == DomainOption.Kind.TARGET ? option.get(domain) : null;
      if (target == null && option == DomainOption.UNKNOWN_REDIRECT) {
        target = domain.options().unknownTemplate().map(UrlTemplate::directory).orElse(null);
      }
      if (target instanceof String url
          && policy.recheck(url) instanceof UrlPolicy.Refused(String reason, UrlPolicy.Fault fault)
          && fault == UrlPolicy.Fault.LOOP) {
        faults.add(FieldError.value(option.label(), "is not allowed: " + reason));
      }
    }
  }

  private static ApiResponse noRoom() {
    return Problem.of(
        Problem.REFUSED,
        "The app link files and logos of all domains together are limited to "
            + Domains.MAX_FILE_CHARS
            + " characters. Shorten or remove a file or logo first.");
  }

  ApiResponse change(RoutedCall call) throws ApiException {
    NamedDomain before = find(call);
    DomainJson.Input input =
        ContentTypes.read(
            call, ContentTypes.MERGE_PATCH, DomainJson.CHANGE, new DomainJson.Input(call.access()));
    if (before.isDefault() && input.applyTo(before).options().usesDefaultLinks()) {
      FieldErrors faults = new FieldErrors();
      faults.add(
          FieldError.value(
              DomainOption.USE_DEFAULT_LINKS.label(), "cannot be set on the default domain"));
      faults.throwIfAny();
    }
    DomainWarnings warnings = new DomainWarnings(call.access().links());
    return switch (await(domains.update(before.number(), input::applyTo))) {
      case Domains.Saved(NamedDomain domain) ->
          warn(shown(200, domain), warnings.ofChanging(domain));
      case Domains.Missing _ -> noSuchDomain();
      case Domains.NoRoom _ -> noRoom();
      case Unlisted(Unlisted.Reason reason, Duration retryAfter) ->
          StoreFailures.outcomeUnknown(
              "the domain's codes were not all indexed: " + reason.message(),
              "Repeat the request.",
              retryAfter);
      case Unsaved unsaved -> StoreFailures.of(unsaved);
    };
  }

  ApiResponse remove(RoutedCall call) throws ApiException {
    NamedDomain domain = find(call);
    if (domain.number() == DomainKey.DEFAULT_NUMBER) {
      return Problem.of(Problem.DOMAIN_IN_USE, "The default domain cannot be deleted.");
    }
    boolean isDryRun = call.listsEffects();
    Domains.Removed outcome =
        isDryRun
            ? await(DomainRules.findObstacle(call.access().links()::list, domain.number()))
                .orElse(new Domains.Gone(domain))
            : await(domains.remove(domain.number()));
    return switch (outcome) {
      case Domains.Gone _ when isDryRun ->
          EffectsJson.response(references.ofDeleting(domain), call.access());
      case Domains.Gone _ -> {
        // If this fails, adding the domain again removes it from the shares.
        var _ = references.apply(references.ofDeleting(domain), call::audit);
        yield warn(ApiResponse.empty(204).uncached(), DomainWarnings.ofDeleting(domain));
      }
      case Domains.Missing _ -> noSuchDomain();
      case Domains.InUse _ ->
          Problem.of(
              Problem.DOMAIN_IN_USE,
              "The domain "
                  + domain.name()
                  + " still has links. Permanently delete them first, including those in the trash.");
      case Unsaved unsaved -> StoreFailures.of(unsaved);
      case Unlisted unlisted ->
          StoreFailures.notSaved(unlisted.reason().message(), unlisted.retryAfter());
    };
  }

  private static ApiResponse warn(ApiResponse response, Optional<Warning> warning) {
    return warning.map(each -> response.withWarning(each.code(), each.message())).orElse(response);
  }

  private static ApiResponse shown(int status, NamedDomain domain) {
    return ApiResponse.json(status, DomainJson.DOMAIN, domain);
  }

  private static ApiResponse noSuchDomain() {
    return Problem.of(Problem.NOT_FOUND, "There is no such domain.");
  }
}

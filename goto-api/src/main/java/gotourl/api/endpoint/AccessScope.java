package gotourl.api.endpoint;

import gotourl.access.Credential;
import gotourl.access.Ownership;
import gotourl.access.Scope;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.StepCancellation;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.OfDomain;
import gotourl.link.LinkFilter.OwnedBy;
import gotourl.link.LinkFilter.Tagged;
import gotourl.link.LinkService;
import gotourl.link.PendingPage;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkField;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Restricts links to those that a credential can access, and checks write permission. */
public record AccessScope(LinkService links) {

  /** Returns the links that the credential can access. All others appear not to exist. */
  public LinkService of(Credential credential) {
    Set<TagName> tags = tags(credential);
    Ownership ownership = credential.ownership();
    List<LinkFilter.Condition> limits = new ArrayList<>();
    if (!tags.isEmpty()) {
      limits.add(new Tagged(tags, false));
    }
    if (ownership.seesOnlyOwnLinks()) {
      limits.add(new OwnedBy(ownership.owners()));
    }
    LinkService visible = limits.isEmpty() ? links : links.restrictedTo(new LinkFilter(limits));
    return ownership.changesOnlyOwnLinks()
        ? visible.withOwnerRules(links.ownerRules().limitedTo(ownership.owners()))
        : visible;
  }

  /** Like {@link #of}, but also restricted to the credential's domains. */
  public LinkService withinDomains(Credential credential) {
    LinkService accessible = of(credential);
    return new DomainAccess(links)
        .numbers(credential)
        .map(numbers ->
            accessible.restrictedTo(
                accessible.restrictions().and(LinkFilter.of(new OfDomain(numbers)))))
        .orElse(accessible);
  }

  /**
   * Returns the tags that the credential is limited to, or an empty set if it has no such limit.
   */
  public static Set<TagName> tags(Credential credential) {
    return credential.limits().tags().stream().map(TagName::ofStored).collect(Collectors.toSet());
  }

  /** Adds an error if the credential is limited to tags and a new link has none of them. */
  public static void requireOwnTag(Credential credential, Tags tags, FieldErrors faults) {
    Set<TagName> own = tags(credential);
    if (!own.isEmpty() && !tags.hasAnyOf(own)) {
      faults.add(FieldError.value(LinkField.TAGS.label(), mustHaveOneOf(credential)));
    }
  }

  /** Returns the error message for a missing tag, without the field name. */
  public static String mustHaveOneOf(Credential credential) {
    return "must include one of the tags that the API key is limited to: "
        + String.join(", ", new TreeSet<>(credential.limits().tags()));
  }

  /** Returns a link's domain and code. Throws 404 for an invalid code or an inaccessible domain. */
  public LinkKey key(Credential credential, LinkName name) throws ApiException {
    NamedDomain domain =
        new DomainAccess(links)
            .find(credential, name.domain().orElse(DomainKey.DEFAULT_NAME))
            .orElseThrow(() -> new ApiException(AccessDenied.noSuchLink()));
    return switch (LinkKey.parse(domain.domain(), name.code())) {
      case LinkKey.Valid(LinkKey key) -> key;
      case LinkKey.Invalid _ -> throw new ApiException(AccessDenied.noSuchLink());
    };
  }

  /** Returns a link, or throws 404 if the credential cannot access it. */
  public Link link(Credential credential, LinkName name) throws ApiException {
    return find(credential, key(credential, name))
        .orElseThrow(() -> new ApiException(AccessDenied.noSuchLink()));
  }

  private Optional<Link> find(Credential credential, LinkKey key) {
    return of(credential).findUncached(key).toCompletableFuture().join();
  }

  /** Cancels a search when the client stops waiting for the response. */
  public static void endWith(ApiRequest call, PendingPage search) {
    endAllWith(call).accept(search);
  }

  /**
   * Does what {@link #endWith} does for a long series of searches, one at a time, without leaving a
   * callback behind for each.
   */
  public static Consumer<PendingPage> endAllWith(ApiRequest call) {
    StepCancellation steps = new StepCancellation(call);
    // Register now, so that a search does not replace an action that the caller registers later.
    steps.set(() -> {});
    return search -> {
      WeakReference<PendingPage> running = new WeakReference<>(search);
      steps.set(() -> cancel(running));
    };
  }

  /** The reference is weak so that a request does not keep a search result alive. */
  private static void cancel(WeakReference<PendingPage> search) {
    PendingPage page = search.get();
    if (page != null) {
      boolean _ = page.cancel(true);
    }
  }

  /**
   * Requires permission to change a link. Without it, throws 403 if the link is visible, or else
   * 404. {@link LinkService} checks the owner again when it saves.
   */
  public void requireWrite(Credential credential, LinkKey key) throws ApiException {
    if (!credential.allows(Scope.WRITE)) {
      throw credential.allows(Scope.READ) && find(credential, key).isPresent()
          ? AccessDenied.forbidden()
          : new ApiException(AccessDenied.noSuchLink());
    }
    if (credential.ownership().changesOnlyOwnLinks()
        && find(credential, key).filter(link -> !of(credential).mayChange(link)).isPresent()) {
      throw new ApiException(AccessDenied.notOwner(credential.allows(Scope.READ)));
    }
  }

  /**
   * The short code and domain that identify a link in a request.
   *
   * @param domain empty for the default domain
   */
  public record LinkName(String code, Optional<String> domain) {}

  /** Restricts domains to those that a credential can access. All others appear not to exist. */
  public record DomainAccess(LinkService links) {

    public Optional<NamedDomain> find(Credential credential, String name) {
      return links
          .findDomain(name)
          .filter(domain -> credential.limits().allowsDomain(domain.name()));
    }

    public List<NamedDomain> all(Credential credential) {
      return links.domains().current().all().stream()
          .filter(domain -> credential.limits().allowsDomain(domain.name()))
          .toList();
    }

    /**
     * Returns the IDs of the accessible domains, or empty if the credential can access all of them.
     */
    public Optional<Set<Integer>> numbers(Credential credential) {
      return credential.limits().domains().isEmpty()
          ? Optional.empty()
          : Optional.of(
              all(credential).stream().map(NamedDomain::number).collect(Collectors.toSet()));
    }
  }

  /**
   * Returns whether the credential sees all links. Only such a credential can see the clicks of
   * deleted links.
   */
  public static boolean isUnlimited(Credential credential) {
    return credential.limits().domains().isEmpty()
        && credential.limits().tags().isEmpty()
        && !credential.ownership().seesOnlyOwnLinks();
  }
}

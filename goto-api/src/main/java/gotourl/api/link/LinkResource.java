package gotourl.api.link;

import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.api.endpoint.AccessScope;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.link.LinkJson.Purpose;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ClickDays;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.link.Link;
import gotourl.link.LinkChangeService;
import gotourl.link.LinkService;
import gotourl.link.LinkSettings;
import gotourl.link.Passwords;
import gotourl.link.Shortener;
import gotourl.link.VersionMatch;
import gotourl.link.code.LinkKey;
import gotourl.owner.OwnerDirectory;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Serves {@code links/{code}}: reads, edits, deletes and restores a single link. */
final class LinkResource {

  private final LinkService links;
  private final Shortener shortener;
  private final OwnerDirectory owners;
  private final Passwords passwords;
  private final ResultMapper mapper;
  private final AccessScope access;

  LinkResource(
      Shortener shortener,
      LinkService links,
      Passwords passwords,
      ResultMapper mapper,
      OwnerDirectory owners) {
    this.owners = owners;
    this.links = links;
    this.shortener = shortener;
    this.passwords = passwords;
    this.mapper = mapper;
    this.access = new AccessScope(links);
  }

  void requireWritable(RoutedCall call) throws ApiException {
    access.requireWrite(call.credential(), access.key(call.credential(), call.link()));
  }

  ApiResponse show(RoutedCall call) throws ApiException {
    Optional<ClickDays> days = ListQuery.days(call);
    Link link = access.link(call.credential(), call.link());
    if (!EntityTags.ifMatch(call).matches(link.version())) {
      return ResultMapper.outdated(link, true);
    }
    return EntityTags.ifNoneMatchHas(call, link) && dependsOnVersionAlone(link)
        ? ResultMapper.unchanged(link)
        : mapper.of(link, days);
  }

  /**
   * Returns whether the response depends only on the link's version, and not on time, visits, tags,
   * names of users, clicks or link checks.
   */
  private boolean dependsOnVersionAlone(Link link) {
    LinkSettings settings = link.settings();
    return !links.brokenLinks().isEnabled()
        && settings.validSince().isEmpty()
        && settings.validUntil().isEmpty()
        && settings.maxVisits() == LinkSettings.NO_VISIT_LIMIT
        && link.metadata().tags().isEmpty()
        && !link.owner().isUser()
        && owners.authorName(link.author()).isEmpty()
        && !mapper.isClicked(link);
  }

  ApiResponse edit(RoutedCall call) throws ApiException {
    Credential credential = call.credential();
    LinkKey key = access.key(credential, call.link());
    VersionMatch versions = EntityTags.ifMatch(call);
    FieldErrors faults = new FieldErrors();
    Map<String, @Nullable Object> body = ContentTypes.read(call, ContentTypes.MERGE_PATCH, faults);
    LinkInput input =
        LinkJson.read(
            body,
            Purpose.EDIT,
            new FieldValidation(shortener, links, passwords, credential),
            new OwnerText(owners, credential.ownership()),
            faults);
    faults.throwIfAny();
    LinkChangeService.Edited edited =
        access
            .of(credential)
            .changes()
            .edit(key, versions, input.edit(credential.number()))
            .toCompletableFuture()
            .join();
    return mapper.of(edited, credential);
  }

  /** Moves a link to the trash, or permanently deletes it if requested. */
  ApiResponse remove(RoutedCall call) throws ApiException {
    Credential credential = call.credential();
    LinkKey key = access.key(credential, call.link());
    Set<RemoveParameter> wanted = RemoveParameter.read(call);
    VersionMatch versions = EntityTags.ifMatch(call);
    boolean mayRead = credential.allows(Scope.READ);
    if (wanted.contains(RemoveParameter.PURGE)) {
      return mapper.of(
          access.of(credential).changes().purge(key, versions).toCompletableFuture().join(),
          mayRead);
    }
    if (wanted.contains(RemoveParameter.RELEASE)) {
      return mapper.of(
          access.of(credential).changes().remove(key, versions).toCompletableFuture().join(),
          mayRead);
    }
    return mapper.binned(
        access
            .of(credential)
            .changes()
            .moveToTrash(key, versions, credential.number())
            .toCompletableFuture()
            .join(),
        credential);
  }

  ApiResponse restoreFromTrash(RoutedCall call) throws ApiException {
    Credential credential = call.credential();
    LinkKey key = access.key(credential, call.link());
    LinkChangeService.Edited restored =
        access
            .of(credential)
            .changes()
            .restoreFromTrash(key, EntityTags.ifMatch(call), credential.number())
            .toCompletableFuture()
            .join();
    return mapper.of(restored, credential);
  }
}

package gotourl.api.link;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.link.LinkJson.Purpose;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ClickDays;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.link.BrokenLinks;
import gotourl.link.Edited;
import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.Removal;
import gotourl.link.code.LinkKey;
import gotourl.link.service.LinkChangeService;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.Passwords;
import gotourl.link.service.UrlGuard;
import gotourl.link.service.VersionMatch;
import gotourl.owner.OwnerDirectory;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Serves {@code links/{code}}: reads, edits, deletes and restores a single link. */
final class LinkResource {

  private final OwnerDirectory owners;
  private final Passwords passwords;
  private final ResultMapper mapper;

  LinkResource(Passwords passwords, ResultMapper mapper, OwnerDirectory owners) {
    this.owners = owners;
    this.passwords = passwords;
    this.mapper = mapper;
  }

  ApiResponse show(RoutedCall call) throws ApiException {
    Optional<ClickDays> days = ListQuery.days(call);
    Link link = call.access().link(call.link());
    if (!EntityTags.ifMatch(call).matches(link.version())) {
      return ResultMapper.outdated(link, true);
    }
    return EntityTags.ifNoneMatchHas(call, link)
            && dependsOnVersionAlone(link, call.access().links().brokenLinks())
        ? ResultMapper.unchanged(link)
        : mapper.of(link, days, call.access());
  }

  /**
   * Returns whether the response depends only on the link's version, and not on time, visits, tags,
   * names of users, clicks, link checks or the link of an alias or previous code.
   */
  private boolean dependsOnVersionAlone(Link link, BrokenLinks brokenLinks) {
    LinkSettings settings = link.settings();
    return !brokenLinks.isEnabled()
        && link.isCurrentCode()
        && settings.validSince().isEmpty()
        && settings.validUntil().isEmpty()
        && !settings.hasVisitLimit()
        && link.metadata().tags().isEmpty()
        && !link.owner().isUser()
        && owners.authorName(link.author()).isEmpty()
        && !mapper.isClicked(link);
  }

  ApiResponse edit(RoutedCall call) throws ApiException {
    CallerAccess access = call.access();
    LinkKey key = access.key(call.link());
    VersionMatch versions = EntityTags.ifMatch(call);
    FieldErrors faults = new FieldErrors();
    Map<String, @Nullable Object> body = ContentTypes.read(call, ContentTypes.MERGE_PATCH, faults);
    LinkInput input =
        LinkJson.read(
            body,
            Purpose.EDIT,
            new FieldValidation(access, passwords, key),
            new OwnerText(access),
            faults);
    faults.throwIfAny();
    UrlGuard guard = access.guard(CreationQuery.isDryRun(call));
    LinkEdit edit = input.edit(access.author());
    Edited edited =
        call.change(
            Edited.class,
            versions,
            (code, match) -> access.links().changes(guard).edit(code, match, edit));
    return mapper.of(edited, guard, access);
  }

  /** Moves a link to the trash, or permanently deletes it if requested. */
  ApiResponse remove(RoutedCall call) throws ApiException {
    CallerAccess access = call.access();
    LinkChangeService changes = access.links().changes();
    Set<RemoveParameter> wanted = RemoveParameter.read(call);
    VersionMatch versions = EntityTags.ifMatch(call);
    boolean mayRead = access.mayRead();
    boolean purges = wanted.contains(RemoveParameter.PURGE);
    if (purges || wanted.contains(RemoveParameter.RELEASE)) {
      Removal removed =
          call.change(Removal.class, versions, purges ? changes::purge : changes::remove);
      ApiResponse response = mapper.of(removed, mayRead);
      return removed instanceof LinkStore.Deleted deleted
          ? response.withWarnings(deleted.warnings(purges))
          : response;
    }
    return mapper.binned(
        call.change(
            Edited.class,
            versions,
            (code, match) -> changes.moveToTrash(code, match, access.author())),
        access);
  }

  /** Dismisses the mark of a broken link, or undoes that. Neither creates a version. */
  ApiResponse setDismissed(RoutedCall call, boolean isDismissed) throws ApiException {
    CallerAccess access = call.access();
    // An empty edit finds the link, and checks that the caller may change it.
    Edited found =
        access
            .links()
            .changes()
            .edit(access.key(call.link()), EntityTags.ifMatch(call), LinkEdit.NONE);
    try {
      if (found instanceof LinkStore.Saved(Link link)
          && !access.links().brokenLinks().setDismissed(link, isDismissed)
          && isDismissed) {
        return Problem.of(Problem.NOT_FOUND, "The link is not marked as broken.");
      }
    } catch (UncheckedIOException e) {
      System.getLogger(LinkResource.class.getName())
          .log(Level.WARNING, "cannot save a dismissal", e);
      return StoreFailures.of(new Unsaved(Unsaved.Cause.DISK, Duration.ofMinutes(1)));
    }
    return mapper.of(found, access);
  }

  ApiResponse restoreFromTrash(RoutedCall call) throws ApiException {
    CallerAccess access = call.access();
    LinkKey key = access.key(call.link());
    UrlGuard guard = access.guard(false);
    Edited restored =
        access
            .links()
            .changes(guard)
            .restoreFromTrash(key, EntityTags.ifMatch(call), access.author());
    return mapper.of(restored, guard, access);
  }
}

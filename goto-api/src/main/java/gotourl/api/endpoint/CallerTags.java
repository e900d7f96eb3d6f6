package gotourl.api.endpoint;

import gotourl.access.Scope;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.FieldError;
import gotourl.api.message.StoreFailures;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.PendingPage;
import gotourl.link.TagName;
import gotourl.link.TagStore.Tag;
import gotourl.link.Tags;
import gotourl.link.field.LinkField;
import gotourl.link.service.AccessibleTags;
import gotourl.link.service.AccessibleTags.Counted;
import gotourl.link.service.LinkService;
import gotourl.link.service.LinkWalk;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The tags that one caller may see, use and change. The methods that take {@code searches} block,
 * and pass each store search to it, so that the request can cancel it.
 */
public record CallerTags(CallerAccess access, CallerLimits limits) {

  /** The limit on searches for one tag. Each ends after about a second. */
  private static final int MAX_SEARCHES = 60;

  private static final Unlisted TOO_SLOW =
      new Unlisted(Unlisted.Reason.BUSY, Duration.ofSeconds(1));

  /** Lists the tags with their link counts. A key that is limited to tags gets only those. */
  public Counted list(boolean groupsCodes, Consumer<PendingPage> searches) throws ApiException {
    LinkService links = access.links();
    Counted counted;
    if (limits.seesOnlyOwnLinks() || limits.isLimitedUser()) {
      counted = orThrow(AccessibleTags.count(links, groupsCodes, searches));
    } else if (groupsCodes) {
      counted = orThrow(AccessibleTags.withoutOtherCodes(links, searches));
    } else {
      counted = new Counted(links.tags().all(), true);
    }
    return new Counted(
        counted.tags().stream()
            .filter(tag -> limits.isLimitedUser() || limits.covers(tag.name()))
            .toList(),
        counted.isExact());
  }

  /** Lists every tag of the caller's links. The counts include aliases and previous codes. */
  public List<Tag> ofLinks(Consumer<PendingPage> searches) throws ApiException {
    if (limits.seesAllLinks()) {
      return access.links().tags().all();
    }
    return orThrow(AccessibleTags.count(access.links(), false, searches)).tags();
  }

  private static Counted orThrow(AccessibleTags.Outcome outcome) throws ApiException {
    return switch (outcome) {
      case Counted counted -> counted;
      case AccessibleTags.SearchFailed(var why) -> throw StoreFailures.failure(why);
    };
  }

  /** Returns whether a tag exists. For a caller with limits, one of its links must have it. */
  public boolean exists(TagName tag, Consumer<PendingPage> searches) throws ApiException {
    if (limits.seesAllLinks()) {
      return access.links().tags().exists(tag);
    }
    LinkFilter tagged =
        LinkFilter.of(new LinkFilter.Tagged(Set.of(tag), false), new LinkFilter.NotInTrash());
    if (access.links().minCount(tagged) > 0) {
      return true;
    }
    LinkWalk walk = access.links().walk(tagged).pageSize(1).watchedBy(searches);
    while (walk.hasNext()) {
      if (walk.pages() == MAX_SEARCHES) {
        throw StoreFailures.failure(TOO_SLOW);
      }
      if (!StoreFailures.orThrow(walk.next()).links().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the names that the caller is known to see without reading its links. */
  public List<TagName> known() {
    return limits.seesAllLinks() && access.mayRead()
        ? access.links().tags().all().stream().map(Tag::name).toList()
        : List.copyOf(limits.tags());
  }

  /** Returns the fewest tags that pass {@link #check}, for a client that cannot send any. */
  public List<String> defaults() {
    return required().stream().limit(1).toList();
  }

  /** Returns why the caller could not access a link with these tags, or empty if it could. */
  public Optional<FieldError> check(Tags tags) {
    return limits.hasTags() && !tags.hasAnyOf(limits.tags())
        ? Optional.of(missingTag())
        : Optional.empty();
  }

  /** Returns the error for a link that has none of the tags that the caller is limited to. */
  public FieldError missingTag() {
    return FieldError.value(
        LinkField.TAGS.label(),
        "must include one of the tags that the API key is limited to: "
            + String.join(", ", required()));
  }

  private List<String> required() {
    return limits.tags().stream().map(TagName::text).sorted().toList();
  }

  /** Returns whether the caller may rename and delete tags, which any link can have. */
  public boolean mayChange() {
    return limits.changesAllLinks();
  }

  /** Requires {@link #mayChange}. Without it, throws 403 if the tag is visible, or else 404. */
  public void requireChange(String name) throws ApiException {
    limits.refuseMember();
    TagName tag = parse(name);
    if (mayChange()) {
      return;
    }
    // A limited user gets the same response for every name, which reveals no tag of another domain.
    boolean isVisible =
        limits.isLimitedUser() || (limits.covers(tag) && access.links().tags().exists(tag));
    if (!access.mayRead() || !isVisible) {
      throw AccessDenied.noSuchTag();
    }
    throw access.allows(Scope.WRITE) ? limits.exceeded() : AccessDenied.forbidden(Scope.WRITE);
  }

  /** Parses the name of an existing tag. Throws 404 if no tag can have it. */
  public static TagName parse(String name) throws ApiException {
    if (!(TagName.parse(name) instanceof TagName.Valid(TagName tag))) {
      throw AccessDenied.noSuchTag();
    }
    return tag;
  }
}

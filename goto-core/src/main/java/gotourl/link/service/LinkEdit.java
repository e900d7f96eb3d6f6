package gotourl.link.service;

import gotourl.link.ApplyBase;
import gotourl.link.FetchedTitle;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.code.DomainKey;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A partial update of a link.
 *
 * @param patch the fields to set. Its target and aliases are as the client sent them, because only
 *     {@link LinkChangeService} can check them against the link.
 * @param author the number of the credential making the change, or {@link LinkContent#NO_AUTHOR}
 * @param fetchedTitle the origin of the patch's title, or empty if that title is typed
 * @param base the base that {@code goto apply} saves with the edit, or empty to keep the link's
 */
public record LinkEdit(
    LinkPatch patch,
    int author,
    Optional<NewCode> code,
    Optional<FetchedTitle> fetchedTitle,
    Optional<ApplyBase> base) {

  /**
   * A new code or domain for a link. The old code stays reserved.
   *
   * @param code the code as the client sent it, or empty to keep the code
   * @param domain the new domain, or empty to keep the domain
   * @param keepsAlias whether the old code keeps redirecting, rather than acting like a disabled
   *     link
   */
  public record NewCode(Optional<String> code, Optional<DomainKey> domain, boolean keepsAlias) {

    public NewCode(String code, boolean keepsAlias) {
      this(Optional.of(code), Optional.empty(), keepsAlias);
    }
  }

  /** An edit that changes nothing. */
  public static final LinkEdit NONE = new LinkEdit(LinkPatch.NONE, LinkContent.NO_AUTHOR);

  public LinkEdit(LinkPatch patch, int author) {
    this(patch, author, Optional.empty(), Optional.empty(), Optional.empty());
  }

  static LinkEdit ofTrashed(boolean trashed, int author) {
    return new LinkEdit(LinkPatch.NONE.with(LinkField.STATE, trashed), author);
  }

  static LinkEdit ofEnabled(boolean enabled, int author) {
    return new LinkEdit(LinkPatch.NONE.with(LinkField.ENABLED, enabled), author);
  }

  /**
   * Returns the edit that restores an earlier version, and takes the link out of the trash. A
   * private link stays private, and a link with a password keeps it.
   */
  static LinkEdit restoring(LinkContent current, LinkContent earlier, int author) {
    LinkPatch patch =
        LinkPatch.between(current, earlier)
            .filter(field ->
                switch (field) {
                  case OWNER, ALIASES, EXTERNAL_ID, ARCHIVED -> false;
                  case PRIVATE, PASSWORD -> field.hasDefault(current);
                  default -> true;
                })
            .with(LinkField.STATE, false)
            // The same title may have been fetched then and typed since, or the reverse.
            .with(LinkField.TITLE, LinkField.TITLE.get(earlier));
    return new LinkEdit(
        patch, author, Optional.empty(), earlier.metadata().fetchedTitle(), Optional.empty());
  }

  /** Returns a copy that also sets this field. */
  public LinkEdit with(LinkField field, @Nullable Object value) {
    return new LinkEdit(patch.with(field, value), author, code, fetchedTitle, base);
  }

  public LinkEdit withCode(Optional<NewCode> other) {
    return new LinkEdit(patch, author, other, fetchedTitle, base);
  }

  public LinkEdit withBase(ApplyBase other) {
    return new LinkEdit(patch, author, code, fetchedTitle, Optional.of(other));
  }

  Optional<String> target() {
    return Optional.ofNullable((String) patch.get(LinkField.LONG_URL));
  }

  /**
   * Returns a copy for an alias or previous code, without the values that it takes from its link.
   */
  LinkEdit withOwnValuesOnly() {
    LinkPatch own =
        patch.filter(field ->
            switch (field) {
              case ENABLED, STATE -> true;
              case LONG_URL -> false;
              default -> !field.isSetting();
            });
    return new LinkEdit(own, author, code, fetchedTitle, Optional.empty());
  }

  /** Returns the edited content. Its aliases are unchanged, because they still need a check. */
  LinkContent of(LinkContent content) {
    LinkContent edited = patch.without(LinkField.ALIASES).applyTo(content).withAuthor(author);
    edited = base.map(edited::withApplyBase).orElse(edited);
    if (!patch.fields().contains(LinkField.TITLE)) {
      return edited;
    }
    LinkMetadata metadata = edited.metadata();
    return edited.withMetadata(
        fetchedTitle.isPresent() ? metadata.withFetchedTitle(fetchedTitle) : metadata.asTyped());
  }
}

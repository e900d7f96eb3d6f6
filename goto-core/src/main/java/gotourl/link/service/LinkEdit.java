package gotourl.link.service;

import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.code.DomainKey;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A partial update of a link.
 *
 * @param target the new target, as the client sent it
 * @param settings computes the new settings from the current ones
 * @param metadata computes the new metadata from the current metadata
 * @param author the number of the credential making the change, or {@link LinkContent#NO_AUTHOR}
 * @param aliases the complete new list of aliases, as the client sent it
 */
public record LinkEdit(
    Optional<String> target,
    UnaryOperator<LinkSettings> settings,
    UnaryOperator<LinkMetadata> metadata,
    int author,
    Optional<NewCode> code,
    Optional<List<String>> aliases) {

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

  public LinkEdit(
      Optional<String> target,
      UnaryOperator<LinkSettings> settings,
      UnaryOperator<LinkMetadata> metadata,
      int author) {
    this(target, settings, metadata, author, Optional.empty(), Optional.empty());
  }

  /** An edit that changes nothing. */
  public static final LinkEdit NONE =
      new LinkEdit(
          Optional.empty(),
          UnaryOperator.identity(),
          UnaryOperator.identity(),
          LinkContent.NO_AUTHOR);

  static LinkEdit ofTrashed(boolean trashed, int author) {
    return new LinkEdit(
        Optional.empty(),
        settings -> settings.withTrashed(trashed),
        UnaryOperator.identity(),
        author);
  }

  static LinkEdit ofEnabled(boolean enabled, int author) {
    return new LinkEdit(
        Optional.empty(),
        settings -> settings.withEnabled(enabled),
        UnaryOperator.identity(),
        author);
  }

  /** Returns a copy of this edit that also restores the link from the trash. */
  LinkEdit restoringFromTrash() {
    return new LinkEdit(
        target, old -> settings.apply(old).withTrashed(false), metadata, author, code, aliases);
  }

  /**
   * Returns an edit that replaces all content except the owner, the other codes, the external ID,
   * the import baseline, {@code archived} and {@code movedTo}. A private link stays private, and a
   * link with a password keeps it.
   */
  static LinkEdit to(LinkContent content, int author) {
    return new LinkEdit(
        Optional.of(content.target()),
        old ->
            content
                .settings()
                .withMovedTo(old.movedTo())
                .withPassword(old.password().or(content.settings()::password))
                .withPrivate(old.isPrivate() || content.settings().isPrivate()),
        old ->
            content
                .metadata()
                .withOtherCodes(old.otherCodes(), old.aliases())
                .withOwner(old.owner())
                .withArchived(old.archived())
                .withExternalId(old.externalId())
                .withBaseline(old.baseline()),
        author);
  }

  public LinkEdit withTarget(Optional<String> other) {
    return new LinkEdit(other, settings, metadata, author, code, aliases);
  }

  public LinkEdit withCode(Optional<NewCode> other) {
    return new LinkEdit(target, settings, metadata, author, other, aliases);
  }

  public LinkEdit withAliases(Optional<List<String>> others) {
    return new LinkEdit(target, settings, metadata, author, code, others);
  }

  /** Returns a copy for an alias or previous code, which takes only its own values of these. */
  LinkEdit withOwnValues(LinkSettings wanted) {
    return new LinkEdit(
        Optional.empty(), old -> old.withOwnValuesOf(wanted), metadata, author, code, aliases);
  }

  LinkContent of(LinkContent content) {
    return new LinkContent(
        target.orElse(content.target()),
        settings.apply(content.settings()),
        metadata.apply(content.metadata()),
        author);
  }
}

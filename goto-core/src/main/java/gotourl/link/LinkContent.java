package gotourl.link;

import gotourl.link.code.LinkKey;
import gotourl.link.url.UrlPolicy;
import gotourl.memory.Footprint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The content of one version of a link, which is everything that the store does not assign.
 *
 * @param target the target URL, as {@link UrlPolicy} returned it
 * @param author the number of the credential that saves it, or {@link #NO_AUTHOR}
 */
public record LinkContent(String target, LinkSettings settings, LinkMetadata metadata, int author) {

  /** The author of a change that was made without a credential. */
  public static final int NO_AUTHOR = 0;

  /** The fixed heap overhead of a link, including its key and timestamps. */
  private static final int MIN_FOOTPRINT = 8 * Footprint.OBJECT;

  /**
   * Replaces default settings with the shared {@link LinkSettings#NONE} instance, so that the
   * redirect handler can recognize default settings by comparing references.
   */
  public LinkContent {
    settings = settings.equals(LinkSettings.NONE) ? LinkSettings.NONE : settings;
  }

  public static LinkContent to(String target) {
    return new LinkContent(target, LinkSettings.NONE, LinkMetadata.EMPTY, NO_AUTHOR);
  }

  /** A URL that a link can redirect to. The text of a template includes its placeholders. */
  public record Url(Kind kind, String text) {
    public enum Kind {
      TARGET,
      RULE,
      EXPIRED,
      TEMPLATE
    }
  }

  /** Returns every URL that the link can redirect to, whatever its state is. */
  public List<Url> urls() {
    List<Url> urls = new ArrayList<>();
    urls.add(new Url(Url.Kind.TARGET, target));
    settings.rules().rules().forEach(rule -> urls.add(new Url(Url.Kind.RULE, rule.target())));
    settings.expiredUrl().ifPresent(url -> urls.add(new Url(Url.Kind.EXPIRED, url)));
    settings.template().ifPresent(each -> urls.add(new Url(Url.Kind.TEMPLATE, each.text())));
    return urls;
  }

  public int footprint() {
    int bytes = MIN_FOOTPRINT + target.length() + settings.rules().footprint();
    bytes += settings.preview().footprint();
    bytes += settings.expiredUrl().map(url -> Footprint.of(url)).orElse(0);
    bytes += settings.template().map(template -> Footprint.of(template.text())).orElse(0);
    bytes += settings.password().map(hash -> Footprint.of(hash.text())).orElse(0);
    bytes += Footprint.of(metadata.title()) + Footprint.of(metadata.note());
    bytes += metadata.externalId().isEmpty() ? 0 : Footprint.of(metadata.externalId());
    bytes += metadata.owner().isNone() ? 0 : Footprint.of(metadata.owner().text());
    for (TagName tag : metadata.tags().names()) {
      bytes += Footprint.of(tag.text());
    }
    bytes += metadata.baseline().isNone() ? 0 : Footprint.OBJECT + metadata.baseline().size();
    bytes += metadata.applyBase().isNone() ? 0 : Footprint.OBJECT + metadata.applyBase().size();
    return bytes + Footprint.of(metadata.otherCodes());
  }

  public LinkContent withTarget(String other) {
    return new LinkContent(other, settings, metadata, author);
  }

  public LinkContent withoutAuthor() {
    return withAuthor(NO_AUTHOR);
  }

  public LinkContent withAuthor(int other) {
    return new LinkContent(target, settings, metadata, other);
  }

  public LinkContent withSettings(LinkSettings other) {
    return new LinkContent(target, other, metadata, author);
  }

  public LinkContent withMetadata(LinkMetadata other) {
    return new LinkContent(target, settings, other, author);
  }

  public LinkContent withApplyBase(ApplyBase base) {
    return base.equals(metadata.applyBase()) ? this : withMetadata(metadata.withApplyBase(base));
  }

  /**
   * Returns whether the contents are equal, ignoring the author, previous codes, whether the title
   * was fetched, the bases of merges and {@link LinkSettings#isUndone}.
   */
  public boolean hasSameContentAs(LinkContent other) {
    return target.equals(other.target)
        && settings.equals(other.settings.withIsUndone(settings.isUndone()))
        && compared(metadata).equals(compared(other.metadata));
  }

  private static LinkMetadata compared(LinkMetadata metadata) {
    return metadata
        .with()
        .previousCodes(List.of())
        .fetchedTitle(Optional.empty())
        .baseline(ImportBaseline.NONE)
        .applyBase(ApplyBase.NONE)
        .build();
  }

  /**
   * Returns this content of an alias or previous code with the values that such a code has of its
   * own taken from {@code other}. The rest is a copy from its link.
   */
  public LinkContent withOwnValuesOf(LinkContent other) {
    LinkMetadata own = other.metadata;
    return new LinkContent(
        target,
        settings
            .withEnabled(other.settings.enabled())
            .withTrashed(other.settings.trashed())
            .withIsUndone(other.settings.isUndone()),
        metadata
            .withTitle(own.title())
            .withNote(own.note())
            .withImportedVisits(own.importedVisits()),
        other.author);
  }

  /** Returns the content in the trash, as the undo of an import leaves it. */
  public LinkContent undone(int by) {
    LinkSettings trashed = settings.withTrashed(true).withIsUndone(true);
    return new LinkContent(target, trashed, metadata, by);
  }

  /** Returns a copy that lists the link's other codes, and then its own if they all fit. */
  public LinkContent keepingCodesOf(Link link) {
    LinkMetadata old = link.metadata();
    if (old.otherCodes().isEmpty()) {
      return this;
    }
    List<String> added =
        metadata.otherCodes().stream().filter(code -> !old.otherCodes().contains(code)).toList();
    List<String> codes = new ArrayList<>(old.otherCodes());
    List<String> aliases = new ArrayList<>(old.aliases());
    if (codes.size() + added.size() <= LinkMetadata.MAX_PREVIOUS_CODES) {
      codes.addAll(added);
      added.stream().filter(metadata.aliases()::contains).forEach(aliases::add);
    }
    return withMetadata(metadata.withOtherCodes(codes, aliases));
  }

  /**
   * Returns the content to store under an alias, or under the old code after a code change.
   *
   * @param code the link's current code, as {@link LinkKey#referenceTo} returns it
   * @param keepsAlias whether the old code keeps redirecting as an alias
   */
  public LinkContent movedTo(String code, boolean keepsAlias) {
    // Every record has a target. Access control needs the tags and the owner,
    // and lists need to know whether the link is archived.
    return new LinkContent(
        target,
        LinkSettings.NONE.withEnabled(keepsAlias).withMovedTo(Optional.of(code)),
        new LinkMetadata("", "", metadata.tags())
            .withOwner(metadata.owner())
            .withArchived(metadata.archived()),
        author);
  }
}

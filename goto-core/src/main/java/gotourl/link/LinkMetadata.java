package gotourl.link;

import gotourl.link.code.CodeReference;
import gotourl.owner.Owner;
import gotourl.text.Utf16;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Descriptive data about a link, for the people who manage it.
 *
 * @param title the title, which may be empty
 * @param note the note, which may be empty
 * @param importedVisits the visit count that the import source reported
 * @param previousCodes the link's previous codes, oldest first. Each is a {@link CodeReference} to
 *     a reserved code, whose {@link LinkSettings#movedTo} refers to the current code.
 * @param aliases the additional codes that users gave the link. They are stored like previous
 *     codes.
 * @param owner the user or group that the link belongs to
 * @param fetchedTitle present if the title was fetched. It is dropped when the title changes.
 * @param baseline what the source of an import had, if the link was imported
 * @param archived whether the link is hidden from the dashboard's default list
 * @param externalId the text of the link's {@link ExternalId}, or empty if it has none
 * @param applyBase what the file of {@code goto apply} had, if one has written the link
 */
@RecordBuilder
public record LinkMetadata(
    String title,
    String note,
    Tags tags,
    long importedVisits,
    List<String> previousCodes,
    List<String> aliases,
    Owner owner,
    Optional<FetchedTitle> fetchedTitle,
    ImportBaseline baseline,
    boolean archived,
    String externalId,
    ApplyBase applyBase)
    implements LinkMetadataBuilder.With {

  /**
   * The maximum number of previous codes and aliases per link, taken together. That many codes take
   * at most 2.6 kB, so even the largest link still fits in one journal record.
   */
  public static final int MAX_PREVIOUS_CODES = 10;

  /** The maximum title length in code points, which exceeds any normal page title. */
  public static final int MAX_TITLE_LENGTH = 512;

  /** The maximum note length in code points, which is about a page of text. */
  public static final int MAX_NOTE_LENGTH = 4_096;

  public static final LinkMetadata EMPTY = new LinkMetadata("", "", Tags.NONE);

  public LinkMetadata {
    if (length(title) > MAX_TITLE_LENGTH || length(note) > MAX_NOTE_LENGTH) {
      throw new IllegalArgumentException("a title or note is too long");
    }
    if (!Utf16.isWellFormed(title) || !Utf16.isWellFormed(note)) {
      throw new IllegalArgumentException("a title or note contains an unpaired surrogate");
    }
    if (length(externalId) > ExternalId.MAX_LENGTH || !Utf16.isWellFormed(externalId)) {
      throw new IllegalArgumentException("an external ID is too long, or is not valid Unicode");
    }
    if (importedVisits < 0) {
      throw new IllegalArgumentException("the visit count must not be negative: " + importedVisits);
    }
    fetchedTitle = fetchedTitle.filter(fetched -> fetched.describes(title));
    previousCodes = List.copyOf(previousCodes);
    aliases = List.copyOf(aliases);
    if (previousCodes.size() + aliases.size() > MAX_PREVIOUS_CODES) {
      throw new IllegalArgumentException(
          "a link has more than " + MAX_PREVIOUS_CODES + " previous codes and aliases");
    }
  }

  public static int length(String text) {
    return text.codePointCount(0, text.length());
  }

  public LinkMetadata(
      String title, String note, Tags tags, long importedVisits, List<String> previousCodes) {
    this(
        title,
        note,
        tags,
        importedVisits,
        previousCodes,
        List.of(),
        Owner.NONE,
        Optional.empty(),
        ImportBaseline.NONE,
        false,
        "",
        ApplyBase.NONE);
  }

  public LinkMetadata(String title, String note, Tags tags, long importedVisits) {
    this(title, note, tags, importedVisits, List.of());
  }

  public LinkMetadata(String title, String note, Tags tags) {
    this(title, note, tags, 0);
  }

  public LinkMetadata(String title, String note) {
    this(title, note, Tags.NONE);
  }

  /** Returns a copy with a title that was fetched. See {@link FetchedTitle} for the arguments. */
  public LinkMetadata withTitleFrom(String target, String fetched, int version) {
    FetchedTitle origin = FetchedTitle.of(fetched, target, version, editedVersion(version - 1));
    return with().title(fetched).fetchedTitle(Optional.of(origin)).build();
  }

  /** Returns a copy whose title no longer follows the target. An empty title still does. */
  public LinkMetadata asTyped() {
    return hasFetchedText() ? withFetchedTitle(Optional.empty()) : this;
  }

  /** Returns the title, or an empty string if it was fetched. */
  public String typedTitle() {
    return hasFetchedText() ? "" : title;
  }

  public boolean hasFetchedText() {
    return fetchedTitle.isPresent() && !title.isEmpty();
  }

  /** See {@link Link#editedVersion}. The argument is the version that has this metadata. */
  int editedVersion(int version) {
    return fetchedTitle
        .filter(fetched -> fetched.version() == version)
        .map(FetchedTitle::editedVersion)
        .orElse(applyBase.editedVersion(version));
  }

  /**
   * Returns the aliases followed by the previous codes. The engines store this list where older
   * versions of Goto expect the previous codes, so those versions treat an alias as one.
   */
  public List<String> otherCodes() {
    return aliases.isEmpty()
        ? previousCodes
        : Stream.concat(aliases.stream(), previousCodes.stream()).toList();
  }

  /** Returns a copy without this alias or previous code. */
  public LinkMetadata withoutCode(String code) {
    return withOtherCodes(
        otherCodes().stream().filter(other -> !other.equals(code)).toList(), aliases);
  }

  /** Returns a copy with these codes. Those that are not in {@code aliases} are previous codes. */
  public LinkMetadata withOtherCodes(List<String> codes, List<String> aliases) {
    return with()
        .previousCodes(codes.stream().filter(code -> !aliases.contains(code)).toList())
        .aliases(codes.stream().filter(aliases::contains).toList())
        .build();
  }
}

package gotourl.transfer.model;

import gotourl.link.ImportOrigin;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.field.LinkField;
import gotourl.link.rule.Rule.RuleText;
import gotourl.memory.Footprint;
import gotourl.owner.Owner;
import gotourl.transfer.model.Row.RowPosition;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A link as an import source describes it. Its strings are validated later, by {@code
 * LinkValidator}; values of other types are already parsed.
 *
 * @param code empty if the source has none
 * @param target empty if the source has none
 * @param domain the link's host; empty for the source's default domain
 * @param settings the link's settings, except its rules
 * @param metadata the values of the {@link #PARSED_FIELDS} that are not settings
 * @param author the number of the credential that last saved the link, or {@link
 *     LinkContent#NO_AUTHOR}
 * @param otherNames further codes in the same row. Unlike the aliases in {@code metadata}, they
 *     have no rows of their own.
 * @param ownerName an owner that is neither {@code user:ID} nor {@code group:NAME}, which the
 *     import looks up as an email address; empty if there is none
 * @param formerStatus the status that the source answered with, if it is known and not part of the
 *     settings; otherwise {@link LinkSettings#DEFAULT_STATUS}
 * @param aliasOf the site's main host, if this link only repeats one of its links on another host
 * @param stated what the row says about an existing link
 */
@RecordBuilder
public record SourceLink(
    String code,
    String target,
    String domain,
    String title,
    String note,
    List<String> tags,
    LinkSettings settings,
    List<RuleText> rules,
    LinkMetadata metadata,
    ImportOrigin origin,
    int author,
    List<SourceName> otherNames,
    String ownerName,
    int formerStatus,
    Optional<String> aliasOf,
    StatedFields stated)
    implements SourceLinkBuilder.With {

  /**
   * The simple fields that sources parse into {@link #settings} and {@link #metadata}. The title
   * and the note stay unvalidated strings, because imports repair them.
   */
  public static final List<LinkField> PARSED_FIELDS =
      LinkField.ALL.stream()
          .filter(LinkField::isSimple)
          .filter(field -> field != LinkField.TITLE && field != LinkField.NOTE)
          .toList();

  /** The code of a row whose short URL is the home page of its domain. No link can have it. */
  public static final String HOME_PAGE = "/";

  /** The password of a link in a {@link Row.Unreadable}. Nothing matches it. */
  public static final Optional<PasswordHash> UNKNOWN_PASSWORD =
      Optional.of(new PasswordHash("pbkdf2-sha256$unknown"));

  public SourceLink {
    tags = List.copyOf(tags);
    rules = List.copyOf(rules);
    otherNames = List.copyOf(otherNames);
  }

  public static SourceLink of(String code, String target) {
    return new SourceLink(
        code,
        target,
        "",
        "",
        "",
        List.of(),
        LinkSettings.NONE,
        List.of(),
        LinkMetadata.EMPTY,
        ImportOrigin.LOCAL,
        LinkContent.NO_AUTHOR,
        List.of(),
        "",
        LinkSettings.DEFAULT_STATUS,
        Optional.empty(),
        StatedFields.NONE);
  }

  /** Returns the blank link of a redirect rule, which says how its requests are redirected. */
  public static SourceLink ofRule() {
    return of("", "")
        .stating(
            LinkField.REDIRECT_STATUS,
            LinkField.FORWARD_QUERY,
            LinkField.EXTRA_PATH,
            LinkField.TEMPLATE);
  }

  /** Returns a copy that states these fields even if they have their defaults. */
  public SourceLink stating(LinkField... fields) {
    return withStated(stated.and(List.of(fields)));
  }

  int footprint() {
    int bytes = Footprint.of(code) + Footprint.of(target) + Footprint.of(domain);
    bytes += Footprint.of(title) + Footprint.of(note) + Footprint.of(tags);
    bytes += Footprint.of(origin.previousCodes()) + settings.movedTo().map(Footprint::of).orElse(0);
    bytes += Footprint.of(metadata.aliases());
    bytes += metadata.externalId().isEmpty() ? 0 : Footprint.of(metadata.externalId());
    bytes +=
        Footprint.of(metadata.owner().text())
            + Footprint.of(ownerName)
            + stated.cells().footprint();
    for (SourceName name : otherNames) {
      bytes += Footprint.of(name.code()) + Footprint.of(name.domain());
    }
    for (RuleText rule : rules) {
      bytes += rule.footprint();
    }
    return bytes;
  }

  public long visits() {
    return metadata.importedVisits();
  }

  public boolean isPartial() {
    return code.isEmpty() || target.isEmpty();
  }

  /** Returns the same link under one of its {@link #otherNames}, without its visit count. */
  public SourceLink copyAs(SourceName name) {
    return withCode(name.code())
        .withDomain(name.domain())
        .withVisits(0)
        .withOtherNames(List.of())
        .withStated(stated.withCells(ExportedCells.NONE));
  }

  public SourceLink withSettings(UnaryOperator<LinkSettings> change) {
    return withSettings(change.apply(settings));
  }

  public SourceLink withVisits(long count) {
    return withMetadata(metadata.withImportedVisits(Math.max(0, count)));
  }

  public SourceLink withOwner(Owner owner) {
    return withMetadata(metadata.withOwner(owner));
  }

  public SourceLink withOrigin(UnaryOperator<ImportOrigin> change) {
    return withOrigin(change.apply(origin));
  }

  /**
   * The code and domain that identify a link in its source.
   *
   * @param code empty if missing or unreadable
   * @param domain empty for the default domain
   */
  public record SourceName(String code, String domain) {

    /** Reads a link's code and domain. {@code code} names the JSON member that holds the code. */
    public static SourceName of(JsonMembers link, String code) {
      return new SourceName(textOrEmpty(link, code), textOrEmpty(link, "domain"));
    }

    private static String textOrEmpty(JsonMembers link, String name) {
      try {
        return link.text(name);
      } catch (InvalidRowException noText) {
        return ""; // The error is reported when the link itself is read.
      }
    }

    /** Returns a row that reports why this link cannot be imported. */
    public Row.Unreadable unreadable(RowPosition place, InvalidRowException fault) {
      String named =
          code.isEmpty()
              ? ""
              : domain.isEmpty()
                  ? QuotedText.code(code) + ": "
                  : QuotedText.code(code) + " on " + QuotedText.of(domain) + ": ";
      return new Row.Unreadable(place, named + fault.reason(), fault.diagnostic());
    }
  }
}

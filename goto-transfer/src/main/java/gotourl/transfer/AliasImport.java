package gotourl.transfer;

import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.Restriction;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.service.CodeHolder;
import gotourl.transfer.LinkValidator.Valid;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.ExportedCells;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.SeenCodes;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceLink.SourceName;
import gotourl.transfer.model.StatedFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Supplies the rows of aliases and previous codes that a source only lists in the row of their
 * link. Each then has its own outcome in the report, and an undo covers it.
 */
final class AliasImport implements AutoCloseable {

  /**
   * The heap limit for {@link #listing}. The rows beyond it are not checked, because a file with
   * that many aliases is an export that includes their rows.
   */
  private static final int MAX_LISTING_BYTES = 4 << 20;

  private final LinkValidator validator;
  private final CodeImport codes;
  private final ImportPipeline pipeline;

  /** The aliases and previous codes that have their own rows, each with the link that it names. */
  private final SeenCodes rows = new SeenCodes();

  /** The rows from Goto's own formats that list aliases, whose rows may come before or after. */
  private final List<LinkRow> listing = new ArrayList<>();

  private int listingBytes;

  AliasImport(LinkValidator validator, CodeImport codes, ImportPipeline pipeline) {
    this.validator = validator;
    this.codes = codes;
    this.pipeline = pipeline;
  }

  /** Saves the link of a row, and the row's other codes. */
  void save(RowPosition place, SourceLink source, Valid link) {
    LinkRow row = new LinkRow(place, source.code(), link);
    ExportedCells cells = link.stated().cells();
    // Goto's CSV export has one row for each link, and lists only the codes that redirect.
    if (cells.isOurs()
        && !cells.columns().containsKey(LinkField.MOVED_TO)
        && source.otherNames().isEmpty()) {
      codes.save(row);
      link.content().metadata().otherCodes().forEach(code -> add(row, link.key().resolve(code)));
      return;
    }
    if (link.linkKey().isPresent()) {
      var _ = rows.add(link.key(), CodeImport.name(link.linkKey().get()));
    } else if (!link.content().metadata().aliases().isEmpty() && listingBytes < MAX_LISTING_BYTES) {
      listing.add(row);
      listingBytes += link.content().footprint();
    }
    if (source.otherNames().isEmpty() || link.linkKey().isPresent()) {
      codes.save(row);
    } else {
      saveWithOtherCodes(row, source);
    }
  }

  /** Makes each other code an alias if possible, and otherwise a separate copy of the link. */
  private void saveWithOtherCodes(LinkRow row, SourceLink source) {
    Valid link = row.link();
    Optional<Link> existing = codes.find(link.key()).map(CodeHolder::link);
    List<Valid> copies = copies(row.place(), source, link);
    LinkMetadata metadata = link.content().metadata();
    List<String> aliases =
        copies.stream()
            .filter(copy -> isSameDomain(copy, link))
            .map(copy -> copy.key().code())
            .limit(LinkMetadata.MAX_PREVIOUS_CODES - metadata.previousCodes().size())
            .toList();
    CodeImport.Placement placed =
        codes.saveLink(
            row.with(link.withContent(link.content().withMetadata(metadata.withAliases(aliases)))));
    for (Valid copy : copies) {
      String code = copy.key().code();
      Optional<Link> holder =
          codes
              .find(copy.key())
              .filter(each -> !each.givesWayTo(copy.content()))
              .map(CodeHolder::record);
      if (codes.isCodeOf(copy.key(), placed)) {
        // An existing alias keeps its own values.
        Valid alias = alias(link, copy.key());
        LinkContent own = holder.map(Link::content).orElse(alias.content());
        codes.saveCode(
            new LinkRow(row.place(), code, alias.withContent(alias.content().withOwnValuesOf(own))),
            placed);
        continue;
      }
      String obstacle;
      if (!isSameDomain(copy, link)) {
        obstacle = "it is on another domain";
      } else if (holder.isPresent() || codes.hasEarlierRow(copy.key())) {
        obstacle = "it is already in use";
      } else {
        obstacle = "the existing link is not changed, or has too many aliases";
      }
      warnOfSeparateLink(row.place(), source, code, obstacle);
      existing
          .filter(_ -> holder.isEmpty())
          .ifPresent(original -> warnIfMorePublic(row.place(), original, copy));
      Valid separate =
          holder
              .filter(each -> RowIdentity.importedCode(copy, each).equals(Optional.of(copy.key())))
              .map(each -> RowIdentity.adopt(copy, each))
              .orElse(copy);
      codes.save(new LinkRow(row.place(), code, separate.by(link.content().author())));
    }
  }

  private static boolean isSameDomain(Valid one, Valid other) {
    return one.details().domain().equals(other.details().domain());
  }

  /** Returns a copy of the link for each of its distinct, valid other codes. */
  private List<Valid> copies(RowPosition place, SourceLink source, Valid link) {
    Set<LinkKey> keys = new HashSet<>(Set.of(link.key()));
    List<Valid> copies = new ArrayList<>();
    for (SourceName name : source.otherNames()) {
      switch (validator.validate(source.copyAs(name))) {
        case LinkValidator.Invalid(String reason, _, _) ->
            pipeline.warn(
                place, "ignored the additional " + reason, Code.SECOND_CODE.of(name.code()));
        case Valid copy -> {
          if (keys.add(copy.key())) {
            copies.add(copy);
          }
        }
      }
    }
    return copies;
  }

  /** Warns if a new separate link reveals the target of a link that is restricted here. */
  private void warnIfMorePublic(RowPosition place, Link original, Valid copy) {
    if (original.target().equals(copy.content().target())) {
      Set<Restriction> lost =
          Restriction.lost(original.settings(), copy.content().settings(), Instant.now());
      AccessWarning.morePublic(copy.key().code(), lost).forEach(each -> pipeline.warn(place, each));
    }
  }

  private void warnOfSeparateLink(
      RowPosition place, SourceLink source, String code, String reason) {
    pipeline.warn(
        place,
        "%s: the additional %s is treated as a separate link instead of an alias, because %s"
            .formatted(LinkValidator.named(source), QuotedText.code(code), reason),
        Code.SEPARATE_LINK.of(code));
  }

  /**
   * Saves the aliases whose own rows the source lacks, as when only some links were exported. Must
   * be called after the last row.
   */
  void addMissing() {
    for (LinkRow row : listing) {
      String link = CodeImport.name(row.key());
      for (String code : row.link().content().metadata().aliases()) {
        LinkKey key = row.key().withCode(code);
        if (!rows.has(key, link)) {
          var _ = rows.add(key, link);
          add(row, key);
        }
      }
    }
  }

  /** Saves the record of a code that the row lists, unless it exists. */
  private void add(LinkRow row, LinkKey key) {
    if (!codes.isCodeOf(key, codes.placementOf(row.key())) || codes.tryGiveUp(key, row.key())) {
      pipeline.warn(
          row.place(),
          "%s: the alias %s was not imported, because a different link has one of the two codes"
              .formatted(QuotedText.code(row.key().code()), QuotedText.of(key.code())),
          Code.SECOND_CODE.of(key.code()));
    } else if (codes
        .find(key)
        .filter(holder -> !holder.givesWayTo(row.link().content()))
        .isEmpty()) {
      codes.save(new LinkRow(row.place(), key.code(), alias(row.link(), key)));
    }
  }

  /** Returns the record that makes {@code key} an alias of the link. */
  private static Valid alias(Valid link, LinkKey key) {
    return new Valid(
        key,
        link.content().movedTo(key.referenceTo(link.key()), true),
        link.origin().created().map(ImportOrigin::at).orElse(ImportOrigin.LOCAL),
        0,
        StatedFields.WHOLE,
        link.details().asAliasOf(link.key().code()),
        key);
  }

  @Override
  public void close() {
    rows.close();
  }
}

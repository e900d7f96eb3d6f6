package gotourl.transfer;

import gotourl.link.Link;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.link.service.CodeHolder;
import gotourl.link.service.DeletedRows;
import gotourl.transfer.LinkValidator.Valid;
import gotourl.transfer.Settled.Done;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.RowReport.RowLink;
import gotourl.transfer.model.SeenCodes;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceLink.SourceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps an update or a sheet from importing the {@link DeletedRows} again, and reports each of
 * them.
 */
final class DeletedRowFilter implements AutoCloseable {

  private final DeletedRows deleted;
  private final ImportDomains domains;
  private final CodeImport codes;
  private final AliasImport aliases;
  private final ImportPipeline pipeline;
  private final ClickImporter clicks;

  /** The skipped aliases. A source can have one both in the row of its link and in its own row. */
  private final SeenCodes reported = new SeenCodes();

  DeletedRowFilter(
      LinkStore store,
      ImportDomains domains,
      CodeImport codes,
      AliasImport aliases,
      ImportPipeline pipeline,
      ClickImporter clicks) {
    this.deleted = new DeletedRows(store);
    this.domains = domains;
    this.codes = codes;
    this.aliases = aliases;
    this.pipeline = pipeline;
    this.clicks = clicks;
  }

  /**
   * Skips a row if its link or alias was deleted and has not been imported again.
   *
   * @param keys the row's codes in its domain
   */
  boolean trySkip(RowPosition place, SourceLink source, Valid row, List<LinkKey> keys) {
    if (row.linkKey().isEmpty()) {
      boolean isDeleted =
          keys.stream().anyMatch(key -> hasLink(key, row)) && !isBack(row.key(), row);
      if (isDeleted) {
        skip(place, source.code(), row.key(), row.details());
      }
      return isDeleted;
    }
    LinkKey link = row.linkKey().get();
    boolean isDeleted = isDeletedCode(row.key(), row) || (hasLink(link, row) && !isBack(link, row));
    if (isDeleted) {
      skipCode(place, source.code(), row.key(), row.details());
    }
    return isDeleted;
  }

  /** Skips a row that someone has added to a sheet, if its link was deleted since an import. */
  boolean trySkipAdded(RowPosition place, SourceLink source, Valid row) {
    return holder(row.key(), row).isEmpty() && trySkip(place, source, row, List.of(row.key()));
  }

  /** Saves a row without its deleted aliases and previous codes. */
  void save(RowPosition place, SourceLink source, Valid row) {
    RowLink alias = row.details().asAliasOf(row.key().code());
    List<SourceName> names = new ArrayList<>();
    for (SourceName name : source.otherNames()) {
      domains
          .key(name.domain(), name.code())
          .filter(key -> isDeletedCode(key, row))
          .ifPresentOrElse(key -> skipCode(place, name.code(), key, alias), () -> names.add(name));
    }
    LinkMetadata metadata = row.content().metadata();
    for (String code : row.content().metadata().otherCodes()) {
      LinkKey key = row.key().resolve(code);
      if (isDeletedCode(key, row)) {
        skipCode(place, key.code(), key, alias);
        metadata = metadata.withoutCode(code);
      }
    }
    aliases.save(
        place, source.withOtherNames(names), row.withContent(row.content().withMetadata(metadata)));
  }

  private boolean hasLink(LinkKey key, Valid row) {
    return deleted.hasLink(key, row.origin().created());
  }

  /** Returns whether the code belongs to the row's link again, rather than to none or another. */
  private boolean isBack(LinkKey key, Valid row) {
    return holder(key, row).map(CodeHolder::link).filter(link -> isSameLink(row, link)).isPresent();
  }

  private static boolean isSameLink(Valid row, Link link) {
    return SyncMerge.isRelated(row, link)
        || (row.linkKey().isPresent() && RowIdentity.importedCode(row, link).isPresent());
  }

  private boolean isDeletedCode(LinkKey key, Valid row) {
    return deleted.hasCode(key, row.origin().created()) && holder(key, row).isEmpty();
  }

  private Optional<CodeHolder> holder(LinkKey key, Valid row) {
    return codes.find(key).filter(holder -> !holder.givesWayTo(row.content()));
  }

  private void skipCode(RowPosition place, String code, LinkKey key, RowLink details) {
    if (reported.add(key, "").isEmpty()) {
      skip(place, code, key, details);
    }
  }

  private void skip(RowPosition place, String code, LinkKey key, RowLink details) {
    String message =
        QuotedText.code(code)
            + " was deleted in Goto, so the import skips it; to get a link back, import it with"
            + " -on-conflict keep, and to get an alias back, add it to its link";
    pipeline.add(place, code, new Done(Outcome.TAKEN, message, Code.DELETED_LINK.of()), details);
    clicks.skip(key);
  }

  @Override
  public void close() {
    reported.close();
  }
}

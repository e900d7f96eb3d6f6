package gotourl.transfer;

import gotourl.json.Timestamp;
import gotourl.link.Link;
import gotourl.link.Restriction;
import gotourl.link.field.LinkField;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A warning that a link or domain is more public than the user may expect, or otherwise differs.
 */
record AccessWarning(String message, Diagnostic diagnostic) {

  /** Warns that a link loses restrictions. Returns no warning if there are none. */
  static List<AccessWarning> morePublic(String code, Set<Restriction> lost) {
    return of(
        Code.MORE_PUBLIC,
        code,
        " becomes more public, because these restrictions are removed or changed: ",
        lost);
  }

  /** Warns that a row's restrictions are not applied. Returns no warning if there are none. */
  static List<AccessWarning> staysPublic(String code, Set<Restriction> missing) {
    return of(
        Code.STAYS_PUBLIC,
        code,
        " stays more public than in the source, because these restrictions are not applied: ",
        missing);
  }

  /** Warns that a kept link stops redirecting sooner. Returns no warning if there is no limit. */
  static List<AccessWarning> endsEarlier(String code, Set<Restriction> limits) {
    return of(
        Code.ENDS_EARLIER,
        code,
        " ends earlier than in the source; edit the link, or use -on-conflict update if the source has changed, to change: ",
        limits);
  }

  /** Warns that an update keeps conflicting fields. Returns no warning if there are none. */
  static List<AccessWarning> notUpdated(String code, String target, Set<LinkField> fields) {
    List<String> names = fields.stream().map(LinkField::label).toList();
    return names.isEmpty()
        ? List.of()
        : List.of(
            new AccessWarning(
                QuotedText.code(code)
                    + " conflicts with a change in Goto, and keeps Goto's value of: "
                    + String.join(", ", names)
                    + (fields.contains(LinkField.LONG_URL)
                        ? "; the source redirects to " + QuotedText.of(target)
                        : ""),
                new Diagnostic(
                    Code.UPDATE_CONFLICT,
                    Stream.concat(Stream.of(code), names.stream()).toList())));
  }

  static AccessWarning otherCreationTime(String code) {
    return new AccessWarning(
        QuotedText.code(code)
            + " keeps its values, because it was imported with a different creation time; if it is"
            + " the same link, use -on-conflict replace",
        Code.OTHER_CREATION_TIME.of(code));
  }

  static AccessWarning keepsCreationTime(String code, Instant inRow) {
    return new AccessWarning(
        QuotedText.code(code)
            + " keeps its clicks and its creation time from the undone import; to start again with the row's, permanently delete the link and import it again",
        Code.IGNORED_VALUE.of(Timestamp.of(inRow)));
  }

  static AccessWarning otherSpelling(String row, String link) {
    return new AccessWarning(
        "%s changes the link %s, which is spelled differently; if they are two links, the source needs a row for each"
            .formatted(QuotedText.code(row), QuotedText.of(link)),
        Code.OTHER_SPELLING.of(row, link));
  }

  static AccessWarning notInSource(long count, List<String> names) {
    return new AccessWarning(
        "imported links that were not found in this source are kept (%s in total): %s"
            .formatted(count, String.join(", ", names.stream().map(QuotedText::of).toList())),
        new Diagnostic(
            Code.NOT_IN_SOURCE,
            Stream.concat(Stream.of(Long.toString(count)), names.stream()).toList()));
  }

  static List<AccessWarning> concat(List<AccessWarning> first, List<AccessWarning> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static List<AccessWarning> of(
      Code kind, String code, String reason, Set<Restriction> restrictions) {
    if (restrictions.isEmpty()) {
      return List.of();
    }
    List<String> values =
        Stream.concat(Stream.of(code), restrictions.stream().map(Restriction::label)).toList();
    return List.of(
        new AccessWarning(
            QuotedText.code(code) + reason + Restriction.describe(restrictions),
            new Diagnostic(kind, values)));
  }

  static AccessWarning staysPrivate(String code) {
    return new AccessWarning(
        QuotedText.code(code)
            + " stays private, because the row is not from its current version; edit the link to"
            + " make it public",
        Code.STAYS_PRIVATE.of(code));
  }

  static AccessWarning outdated(String code) {
    return new AccessWarning(
        QuotedText.code(code)
            + " keeps its password, because the row is from before its last change; edit the link to remove it",
        Code.OUTDATED_ROW.of(code, LinkField.PASSWORD.label()));
  }

  /** Warns that a link keeps aliases that its row omits. Returns no warning if there are none. */
  static List<AccessWarning> aliasesKept(String code, List<String> aliases) {
    return aliases.isEmpty()
        ? List.of()
        : List.of(
            new AccessWarning(
                "%s keeps the aliases %s, because an import never deletes a short URL; edit the link to remove them"
                    .formatted(QuotedText.code(code), QuotedText.of(String.join(" ", aliases))),
                new Diagnostic(
                    Code.ALIAS_KEPT, Stream.concat(Stream.of(code), aliases.stream()).toList())));
  }

  static AccessWarning externalIdTaken(String code, Link holder) {
    return new AccessWarning(
        "%s does not get the externalId %s, because the link %s had it; clear it there, and import the row again"
            .formatted(
                QuotedText.code(code),
                QuotedText.of(holder.metadata().externalId()),
                QuotedText.of(holder.key().code())),
        Code.IGNORED_VALUE.of(holder.metadata().externalId()));
  }

  static AccessWarning inTrash(String code) {
    return new AccessWarning(
        QuotedText.code(code) + " stays in the trash; restore the link, so that it redirects",
        Code.IN_TRASH.of(code));
  }

  static AccessWarning readOnly(String code, LinkField column) {
    return new AccessWarning(
        "%s keeps its %s, because a sheet cannot change that column"
            .formatted(QuotedText.code(code), column.label()),
        Code.READ_ONLY_CELL.of(code, column.label()));
  }

  static AccessWarning domainStaysPublic(String name) {
    return new AccessWarning(
        "domain "
            + QuotedText.of(name)
            + " is private in the source, but stays public here; only the links that the import"
            + " saves become private",
        Code.DOMAIN_STAYS_PUBLIC.of(name));
  }

  static AccessWarning sharedAgain(String code, String share) {
    return new AccessWarning(
        "the statistics of %s become public again through the share %s; revoke it if it is no longer needed"
            .formatted(QuotedText.code(code), share),
        Code.SHARED_AGAIN.of(code, share));
  }
}

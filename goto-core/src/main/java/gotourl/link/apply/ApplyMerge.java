package gotourl.link.apply;

import static gotourl.link.field.LinkField.ALIASES;
import static gotourl.link.field.LinkField.EXTERNAL_ID;
import static gotourl.link.field.LinkField.PRIVATE;
import static gotourl.link.field.LinkField.SHORT_CODE;
import static gotourl.link.field.LinkField.STATE;
import static gotourl.link.field.LinkField.TITLE;

import gotourl.link.ApplyBase;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkWithCodes;
import gotourl.link.PasswordHash;
import gotourl.link.TagName;
import gotourl.link.apply.ApplyPlan.Difference;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.field.ApplyValues;
import gotourl.link.field.Checksums;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.LinkMerge;
import gotourl.link.service.LinkMerge.Changed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@link LinkMerge} of {@code goto apply}, whose base is the link's {@link ApplyValues}. The
 * short URL and the trash are merged like fields, and an alias that does not redirect counts as
 * absent. Without a base, every difference is a conflict.
 */
public final class ApplyMerge {

  private final LinkWithCodes whole;
  private final Link link;
  private final TagName tag;
  private final boolean overwrites;
  private final int author;
  private final Optional<ApplyValues> base;

  /** The link's aliases and previous codes that are disabled or in the trash on their own. */
  private final List<Link> inactive;

  /** The link's content without those aliases. */
  private final LinkContent own;

  /**
   * Prepares a merge into the link.
   *
   * @param overwrites whether the link itself is the base, so that the file always wins
   */
  public ApplyMerge(LinkWithCodes whole, TagName tag, boolean overwrites, int author) {
    this.whole = whole;
    this.link = whole.link();
    this.tag = tag;
    this.overwrites = overwrites;
    this.author = author;
    this.base = ApplyValues.of(link, tag);
    this.inactive = whole.otherCodes().stream().filter(code -> !code.isActiveAlias()).toList();
    this.own = ALIASES.restore(link.content(), aliases(false).toList());
  }

  /** Returns the hashes of the link's password and of the one that the file had. */
  public List<PasswordHash> passwords() {
    return Stream.of(link.settings().password(), base.flatMap(ApplyValues::password))
        .flatMap(Optional::stream)
        .distinct()
        .toList();
  }

  /** Returns whether someone has moved the link to the trash while the file listed it. */
  public boolean isDeletedInGoto() {
    return link.settings().trashed()
        && !link.wasTrashedForExpiry()
        && base.isPresent()
        && isEditedInGoto(STATE);
  }

  /** The differences that a plan reports. */
  private record Report(
      List<Difference> changes, List<Difference> kept, List<Difference> conflicts) {

    List<Difference> of(Changed changed) {
      return switch (changed) {
        case IN_FILE -> changes;
        case IN_GOTO -> kept;
        case IN_BOTH -> conflicts;
      };
    }
  }

  /** Plans to give the link the values that its entry has changed. */
  public ApplyPlan merge(ApplyEntry written, DomainKey domain) {
    List<LinkKey> listed =
        written.content().metadata().aliases().stream().map(written.key()::withCode).toList();
    ApplyEntry entry = written.withAliases(wantedAliases(written.key(), listed));
    Optional<Changed> key = keyDifference(entry);
    boolean renames = key.equals(Optional.of(Changed.IN_FILE));
    Map<LinkField, Changed> differences = differences(entry, written, renames);
    LinkMerge merge = LinkMerge.of(link, entry.content(), differences);
    Report report =
        new Report(
            differences(merge.patch().fields(), entry),
            differences(merge.kept(), entry),
            differences(merge.conflicts(), entry));
    key.ifPresent(changed ->
        report.of(changed).addFirst(new Difference(SHORT_CODE, link.key(), entry.key())));
    LinkPatch patch = mergeTrash(merge.patch(), renames, report);
    List<Link> revived = inactive.stream().filter(code -> listed.contains(code.key())).toList();
    // The base has no previous codes, so only overwriting enables one that the file lists.
    if (!differences.containsKey(ALIASES)
        && revived.stream().anyMatch(code -> !isAlias(code.key()))) {
      (overwrites ? report.changes : report.kept).addAll(differences(List.of(ALIASES), written));
    }
    List<Link> enabled =
        revived.stream()
            .filter(code -> isAlias(code.key()) ? patch.fields().contains(ALIASES) : overwrites)
            .toList();
    List<LinkEdit> edits = renames ? rename(entry, domain, patch) : edit(entry.values(), patch);
    return new ApplyPlan(report.changes, report.kept, report.conflicts, enabled, List.of(), edits);
  }

  /** A link in the trash cannot change. The cleanup of expired links is nobody's edit, though. */
  private LinkPatch mergeTrash(LinkPatch patch, boolean renames, Report report) {
    if (!link.settings().trashed() || patch.fields().contains(STATE)) {
      return patch;
    }
    Difference restoring = new Difference(STATE, true, false);
    if (link.wasTrashedForExpiry() && (renames || !patch.isEmpty())) {
      report.changes.add(restoring);
      report.conflicts.removeIf(each -> each.field() == STATE);
      return patch.with(STATE, false);
    }
    if (renames && patch.isEmpty()) {
      report.conflicts.add(restoring);
    }
    return patch;
  }

  /**
   * Returns the aliases that the link needs for the listed codes to redirect. A previous code
   * already does the work of an alias, and a rename turns the code into one. An alias that becomes
   * the code stays until then.
   */
  private List<String> wantedAliases(LinkKey code, List<LinkKey> listed) {
    return Stream.concat(
            listed.stream().filter(key -> isAlias(key) || link.allKeys().noneMatch(key::equals)),
            Stream.of(code).filter(key -> isAlias(key) && !isInactive(key)))
        .map(LinkKey::code)
        .toList();
  }

  /**
   * A new alias conflicts with a move that was made in Goto, because it cannot be in another
   * domain. A new code conflicts if someone has disabled it.
   */
  private Optional<Changed> keyDifference(ApplyEntry entry) {
    boolean needsDomain =
        entry.key().domain() != link.key().domain()
            && !entry.content().metadata().aliases().isEmpty();
    return Optional.of(entry.key())
        .filter(to -> !to.equals(link.key()))
        .map(to -> compareKey(ApplyValues.checksum(to)))
        .map(changed ->
            (changed == Changed.IN_GOTO ? needsDomain : !overwrites && isInactive(entry.key()))
                ? Changed.IN_BOTH
                : changed);
  }

  private Map<LinkField, Changed> differences(
      ApplyEntry entry, ApplyEntry written, boolean renames) {
    LinkContent file = entry.content();
    Map<LinkField, Changed> differences = new EnumMap<>(LinkField.class);
    for (LinkField field : LinkPatch.between(own, file).fields()) {
      int theirs = Checksums.of(field, file);
      if (field != LinkField.IMPORTED_VISITS
          && !entry.omitted().contains(field)
          && theirs != Checksums.of(field, own)
          && !(field == STATE && link.wasTrashedForExpiry())) {
        differences.put(field, compare(field, theirs));
      }
    }
    if (link.metadata().fetchedTitle().isPresent() && !file.metadata().title().isEmpty()) {
      // A fetched title is nobody's edit. Even an equal one is saved, so that it stays.
      boolean isCleared = compare(TITLE, Checksums.of(TITLE, file)) == Changed.IN_GOTO;
      differences.put(TITLE, isCleared ? Changed.IN_GOTO : Changed.IN_FILE);
    }
    if (entry.key().domain() != link.key().domain()) {
      // A move turns the aliases into previous codes, so two domains never share an alias.
      differences.remove(ALIASES);
      if (!(renames ? file : own).metadata().aliases().isEmpty()) {
        boolean conflicts =
            isEditedInGoto(ALIASES)
                && Checksums.of(ALIASES, own) != Checksums.of(ALIASES, written.content());
        differences.put(
            ALIASES, !renames ? Changed.IN_GOTO : conflicts ? Changed.IN_BOTH : Changed.IN_FILE);
      }
    } else if (compare(ALIASES, Checksums.of(ALIASES, written.content())) == Changed.IN_GOTO) {
      differences.replace(ALIASES, Changed.IN_GOTO); // Someone may have made one of them the code.
    }
    return differences;
  }

  /** Tells who has changed a field, if the file's value has this checksum and differs. */
  private Changed compare(LinkField field, int file) {
    int ours = Checksums.of(field, own);
    int unstated = ApplyEntry.OPTIONAL.contains(field) ? ours : Checksums.DEFAULT;
    return compare(base.map(it -> it.checksums().getOrDefault(field, unstated)), ours, file);
  }

  private Changed compareKey(int file) {
    return compare(base.map(ApplyValues::key), ApplyValues.checksum(link.key()), file);
  }

  private Changed compare(Optional<Integer> saved, int ours, int file) {
    return overwrites
        ? Changed.IN_FILE
        : saved.map(it -> Changed.of(it, ours, file)).orElse(Changed.IN_BOTH);
  }

  private List<Difference> differences(Collection<LinkField> fields, ApplyEntry entry) {
    List<Difference> differences = new ArrayList<>();
    for (LinkField field : fields) {
      if (field != TITLE || !own.metadata().title().equals(entry.content().metadata().title())) {
        differences.add(new Difference(field, field.get(own), field.get(entry.content())));
      }
    }
    return differences;
  }

  /** Returns the edit that saves the patch and the next base, unless the link has both. */
  private List<LinkEdit> edit(ApplyValues next, LinkPatch patch) {
    ApplyBase saved = next.toBase(tag);
    return patch.isEmpty() && saved.equals(link.metadata().applyBase())
        ? List.of()
        : List.of(new LinkEdit(keepingInactiveAliases(patch), author).withBase(saved));
  }

  private LinkPatch keepingInactiveAliases(LinkPatch patch) {
    return patch
        .aliases()
        .map(wanted ->
            patch.with(ALIASES, Stream.concat(wanted.stream(), aliases(true)).distinct().toList()))
        .orElse(patch);
  }

  /**
   * One edit cannot change both the code and the aliases. Those come first, so that the ones that
   * go make room, unless they belong to the domain that the link moves to.
   */
  private List<LinkEdit> rename(ApplyEntry entry, DomainKey domain, LinkPatch patch) {
    List<String> aliases = entry.content().metadata().aliases();
    String code = entry.key().code();
    ApplyValues next =
        entry.withAliases(aliases.stream().filter(it -> !it.equals(code)).toList()).values();
    LinkPatch rest = patch.without(ALIASES);
    LinkPatch onlyAliases = patch.filter(ALIASES::equals);
    if (!entry.omitted().contains(PRIVATE) && !link.settings().isPrivate()) {
      // A link that leaves a private domain would otherwise stay private.
      rest = rest.with(PRIVATE, PRIVATE.get(entry.content()));
    }
    LinkEdit rename =
        new LinkEdit(rest, author)
            .withCode(
                Optional.of(new LinkEdit.NewCode(Optional.of(code), Optional.of(domain), true)));
    if (onlyAliases.isEmpty()) {
      return List.of(rename.withBase(next.toBase(tag)));
    }
    return entry.key().domain() == link.key().domain()
        ? List.of(
            new LinkEdit(keepingInactiveAliases(onlyAliases), author)
                .withBase(baseWith(Map.of(ALIASES, Checksums.ofAliases(aliases)))),
            rename.withBase(next.toBase(tag)))
        : List.of(
            rename.withBase(next.with(ALIASES, Checksums.DEFAULT).toBase(tag)),
            new LinkEdit(onlyAliases, author).withBase(next.toBase(tag)));
  }

  /** Returns the link's base with other checksums. A link without a base gets none. */
  private ApplyBase baseWith(Map<LinkField, Integer> checksums) {
    Optional<ApplyValues> next = base;
    for (Map.Entry<LinkField, Integer> each : checksums.entrySet()) {
      next = next.map(values -> values.with(each.getKey(), each.getValue()));
    }
    return next.map(values -> values.toBase(tag)).orElse(link.metadata().applyBase());
  }

  /** Plans to move a link that the file lacks to the trash. One without a base never goes there. */
  public ApplyPlan remove() {
    int trashed = Checksums.of(STATE, STATE.restore(own, true));
    List<Difference> difference =
        link.settings().trashed() ? List.of() : List.of(new Difference(STATE, false, true));
    if (base.isEmpty() || (!difference.isEmpty() && compare(STATE, trashed) != Changed.IN_FILE)) {
      return new ApplyPlan(List.of(), difference, List.of(), List.of(), List.of(), List.of());
    }
    List<Difference> conflicts = difference.isEmpty() ? List.of() : editsInGoto();
    if (!conflicts.isEmpty()) {
      return new ApplyPlan(List.of(), List.of(), conflicts, List.of(), List.of(), List.of());
    }
    LinkPatch patch = difference.isEmpty() ? LinkPatch.NONE : LinkPatch.NONE.with(STATE, true);
    List<LinkEdit> edits = edit(base.get().with(STATE, trashed), patch);
    return new ApplyPlan(difference, List.of(), List.of(), List.of(), List.of(), edits);
  }

  /** Removing the link would discard these, and a new entry may be meant to take its place. */
  private List<Difference> editsInGoto() {
    Stream<Difference> key =
        compareKey(Checksums.UNKNOWN) == Changed.IN_FILE
            ? Stream.empty()
            : Stream.of(new Difference(SHORT_CODE, link.key(), null));
    Stream<Difference> values =
        Stream.concat(Stream.of(ALIASES), Checksums.FIELDS.stream())
            .filter(this::isEditedInGoto)
            .map(field -> new Difference(field, field.get(own), null));
    return Stream.concat(key, values).toList();
  }

  private boolean isEditedInGoto(LinkField field) {
    return compare(field, Checksums.UNKNOWN) != Changed.IN_FILE;
  }

  /**
   * Plans to free codes and the external ID, because the file gives them to other links. That
   * conflicts if someone else has changed the field, and so may have added them.
   */
  public ApplyPlan release(List<LinkKey> codes, Optional<String> id) {
    boolean hasId = id.filter(link.metadata().externalId()::equals).isPresent();
    LinkPatch patch = hasId ? LinkPatch.NONE.with(EXTERNAL_ID, null) : LinkPatch.NONE;
    if (codes.stream().anyMatch(this::isAlias)) {
      patch =
          patch.with(
              ALIASES,
              link.metadata().aliases().stream()
                  .filter(alias -> !codes.contains(link.key().withCode(alias)))
                  .toList());
    }
    LinkContent released = patch.applyTo(own);
    released =
        ALIASES.restore(
            released, aliases(false).filter(released.metadata().aliases()::contains).toList());
    Map<LinkField, Integer> checksums = new EnumMap<>(LinkField.class);
    List<Difference> changes = new ArrayList<>();
    List<Difference> conflicts = new ArrayList<>();
    for (LinkField field : patch.fields()) {
      checksums.put(field, Checksums.of(field, released));
      (isEditedInGoto(field) ? conflicts : changes)
          .add(new Difference(field, field.get(own), field.get(released)));
    }
    List<Link> deleted =
        whole.otherCodes().stream()
            .filter(code -> codes.contains(code.key()) && !isAlias(code.key()))
            .toList();
    for (Link code : deleted) {
      (compareKey(Checksums.UNKNOWN) == Changed.IN_FILE ? changes : conflicts)
          .add(new Difference(SHORT_CODE, link.key(), code.key()));
    }
    List<LinkEdit> edits = List.of(new LinkEdit(patch, author).withBase(baseWith(checksums)));
    return new ApplyPlan(changes, List.of(), conflicts, List.of(), deleted, edits);
  }

  private boolean isAlias(LinkKey key) {
    return key.domain() == link.key().domain() && link.metadata().aliases().contains(key.code());
  }

  private boolean isInactive(LinkKey key) {
    return inactive.stream().anyMatch(code -> code.key().equals(key));
  }

  private Stream<String> aliases(boolean areInactive) {
    return link.metadata().aliases().stream()
        .filter(alias -> isInactive(link.key().withCode(alias)) == areInactive);
  }
}

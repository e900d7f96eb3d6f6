package gotourl.sequence;

import gotourl.sequence.Baseline.Field;
import gotourl.sequence.ModelLink.OtherCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies one import to the model. Each "row" here is a whole link with all its codes, because the
 * rows of one link in a file succeed or fail together.
 */
final class ModelImport {
  enum OnConflict {
    KEEP,
    REPLACE,
    UPDATE,
    RENAME,
    FAIL;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  enum Source {
    /**
     * Goto's own export format. An imported link keeps its code even if an existing code differs
     * from it only in separators, such as "a-b" and "a_b".
     */
    GOTO,

    /** Like {@link #GOTO}, but a row changes only the link that it was made from. */
    BACKUP,

    /** Goto's CSV export. A code that its link cannot get is left out, and is no conflict. */
    CSV,

    /**
     * A handwritten spreadsheet. If an alias cannot be added to its link, it is imported like a
     * separate row with the same target.
     */
    ROWS
  }

  private final Model model;
  private final Source source;
  private final OnConflict onConflict;

  /**
   * The links that this import has already written, or that a row has named by their current code.
   * If several rows match the same link, the first row wins.
   */
  private final Set<ModelLink> written = new HashSet<>();

  /**
   * The rows that would change a link, but that match it by an alias or a previous code. They are
   * applied last, so that a row with the link's current code takes precedence.
   */
  private final List<ModelLink> deferred = new ArrayList<>();

  /** A row of an update, whose code {@code by} reaches the code {@code to} of an imported link. */
  private record Match(ModelLink row, Url by, Url to) {}

  /** The matches that apply only if their link has no other row. */
  private final Map<ModelLink, List<Match>> waiting = new LinkedHashMap<>();

  /** The rows that are known to be the source of their link. */
  private final Set<ModelLink> matched = new HashSet<>();

  /** The links whose code is the main code of a row. */
  private final Set<ModelLink> named = new HashSet<>();

  private boolean hasStopped;

  private ModelImport(Model model, Source source, OnConflict onConflict) {
    this.model = model;
    this.source = source;
    this.onConflict = onConflict;
  }

  /**
   * Imports links as a job, and returns false if the server should stop the import at a conflict.
   * In that case, the model still imports the remaining links, because the test completes the
   * import on the server with a second job. Such an import is not added to the jobs that can be
   * undone.
   */
  static boolean run(Model model, Source source, OnConflict onConflict, List<ModelLink> rows) {
    ModelImport run = new ModelImport(model, source, onConflict);
    ModelJob.run(
        model,
        () -> {
          rows.forEach(run::match);
          run.waiting.forEach(run::decide);
          run.deferred.forEach(row -> run.add(row, false));
        });
    if (run.hasStopped) {
      model.jobs.removeLast();
    }
    return !run.hasStopped;
  }

  /** Imports the edited rows of a CSV export with {@code replace}, which never creates a link. */
  static void runSheet(Model model, List<ModelLink> exported, List<SheetEdit> edits) {
    ModelImport run = new ModelImport(model, Source.CSV, OnConflict.REPLACE);
    ModelJob.run(model, () -> exported.forEach(base -> run.merge(base, edits)));
  }

  /** Applies each edited cell whose field still has the exported value in the row's link. */
  private void merge(ModelLink base, List<SheetEdit> edits) {
    ModelLink link = model.find(base.url).orElse(null);
    if (link == null || !Objects.equals(link.createdAt, base.createdAt)) {
      return;
    }
    ModelLink row = base.copy();
    edits.stream().filter(it -> it.url().equals(base.url)).forEach(it -> it.effect().accept(row));
    Content merged = link.content();
    for (Field field : Field.values()) {
      if (field.of(link.content()).equals(field.of(base.content()))) {
        merged = field.copy(row.content(), merged);
      }
    }
    boolean takesAliases = redirectingAliases(link).equals(redirectingAliases(base));
    row.otherCodes.entrySet().removeIf(it -> !takesAliases || !it.getValue().isAlias());
    if (addCodes(link, row) || !merged.equals(link.content())) {
      link.addVersion(merged);
      model.tags.addAll(merged.tags());
    }
    addLeftovers(row, link);
  }

  private static Set<Url> redirectingAliases(ModelLink link) {
    return Set.copyOf(link.aliases().stream().filter(link::isReachedBy).toList());
  }

  /** Adds a row. All creation times in a test are close enough for an update to accept them. */
  private void match(ModelLink row) {
    if (source == Source.CSV && !row.content().variant().isEmpty() && !hasRules(row)) {
      return;
    }
    boolean isExport = source == Source.GOTO;
    List<Url> codes = onConflict == OnConflict.UPDATE ? codesOf(row) : List.of();
    for (Url code : codes) {
      Url to = model.find(code).isPresent() ? code : Visit.similar(model, code).orElse(code);
      ModelLink link = holder(to, row).orElse(null);
      if (link == null) {
        continue;
      }
      Url imported = isExport ? null : importedCode(link, row).orElse(null);
      if (imported != null
          && (row.createdAt != null
              || codes.stream().anyMatch(each -> model.areSimilar(each, imported)))) {
        if (!to.equals(code) && isDeleted(row)) {
          return;
        }
        if (to.equals(row.url) && codes.contains(imported)) {
          apply(link, new Match(row, code, to));
        } else if (hasRow(link)) {
          addUnmatched(row);
        } else {
          waiting.computeIfAbsent(link, _ -> new ArrayList<>()).add(new Match(row, code, to));
        }
        return;
      }
      if (to.equals(row.url)) {
        named.add(link);
        break;
      }
    }
    addUnmatched(row);
  }

  /** CSV cannot hold rules, so the import refuses a row with rules unless its link has them. */
  private boolean hasRules(ModelLink row) {
    return model
        .find(row.url)
        .filter(link -> !link.content().variant().isEmpty() && !link.isUndone(link.url))
        .filter(link -> onConflict != OnConflict.RENAME || hasSameTarget(link, row))
        .isPresent();
  }

  private void addUnmatched(ModelLink row) {
    if (onConflict != OnConflict.UPDATE) {
      add(row, true);
    } else if (!isDeleted(row)) {
      add(withoutDeletedCodes(row.copy()), true);
    }
  }

  private boolean isDeleted(ModelLink row) {
    Stream<Url> codes =
        source == Source.ROWS
            ? row.urls()
            : Stream.concat(Stream.of(row.url), row.aliases().stream());
    return codes.anyMatch(model.deletions::hasLink)
        && holder(row.url, row)
            .filter(link -> Baseline.comesFrom(link, row) || hasSameTarget(link, row))
            .isEmpty();
  }

  private ModelLink withoutDeletedCodes(ModelLink row) {
    row.otherCodes
        .keySet()
        .removeIf(url -> model.deletions.hasCode(url) && holder(url, row).isEmpty());
    return row;
  }

  private Optional<ModelLink> holder(Url url, ModelLink row) {
    return model.find(url).filter(link -> row.isTrashed() || !link.isUndone(url));
  }

  private static List<Url> codesOf(ModelLink link) {
    return Stream.concat(Stream.of(link.url), link.otherCodes.keySet().stream()).toList();
  }

  private static Optional<Url> importedCode(ModelLink link, ModelLink row) {
    return codesOf(link).stream()
        .filter(url ->
            link.baseline != null
                && link.baseline.code().equals(url.code())
                && (row.createdAt != null || link.baseline.createdAt() == null))
        .findFirst();
  }

  private boolean hasRow(ModelLink link) {
    return named.contains(link) || written.contains(link);
  }

  private void decide(ModelLink link, List<Match> rivals) {
    if (!hasRow(link) && rivals.stream().map(each -> each.row.url).distinct().count() == 1) {
      rivals.forEach(each -> apply(link, each));
    } else {
      rivals.forEach(each -> addUnmatched(each.row));
    }
  }

  private void apply(ModelLink link, Match match) {
    ModelLink row = new ModelLink(match.row.id, match.to, match.row.content());
    row.visitsCounted = match.row.visitsCounted;
    row.otherCodes.putAll(match.row.otherCodes);
    if (!match.by.equals(match.row.url)) {
      row.saveCode(match.row.url, OtherCode.ALIAS);
    }
    named.add(link);
    matched.add(row);
    add(withoutDeletedCodes(row), true);
  }

  private void add(ModelLink row, boolean mayDefer) {
    ModelLink holder = blocker(row.url, row).orElse(null);
    if (holder == null) {
      addLeftovers(row, create(row, row.url));
    } else if (appliesTo(holder, row)) {
      if (mayDefer && !holder.url.equals(row.url) && row.otherCodes.isEmpty()) {
        deferred.add(row);
      } else {
        change(holder, row);
        addLeftovers(row, holder);
      }
    } else if (source != Source.BACKUP && hasSameTarget(holder, row)) {
      addLeftovers(row, holder);
    } else if (onConflict == OnConflict.RENAME) {
      addLeftovers(row, rename(row));
    } else {
      hasStopped |= onConflict == OnConflict.FAIL;
      if (holder.url.equals(row.url) && onConflict == OnConflict.UPDATE) {
        written.add(holder);
      }
      addLeftovers(row, null);
    }
  }

  /** Returns whether a row may change the link that has its code, unless an earlier row has won. */
  private boolean appliesTo(ModelLink link, ModelLink row) {
    return switch (onConflict) {
      case REPLACE -> source != Source.BACKUP || isBackupOf(row, link);
      case UPDATE ->
          matched.contains(row)
              || Baseline.comesFrom(link, row)
              || hasSameTarget(link, row)
              || written.contains(link);
      case KEEP, RENAME, FAIL -> false;
    };
  }

  private static boolean isBackupOf(ModelLink row, ModelLink link) {
    boolean beganWithCode =
        link.url.equals(link.firstUrl)
            ? !link.aliases().contains(row.url)
            : row.url.equals(link.firstUrl);
    return link.id == row.id || (link.origin == row.origin && beganWithCode);
  }

  /**
   * Returns the link that prevents a row from using this short URL, if there is one. A code that is
   * in the trash because an import was undone is freed first, unless the row is itself trashed.
   */
  private Optional<ModelLink> claim(Url url, ModelLink row, @Nullable ModelLink claimant) {
    while (true) {
      Url code =
          source == Source.GOTO || source == Source.BACKUP || model.find(url).isPresent()
              ? url
              : model.otherSpelling(url, claimant).orElse(url);
      Optional<ModelLink> holder = model.find(code);
      if (row.isTrashed() || holder.filter(link -> link.isUndone(code)).isEmpty()) {
        return holder;
      }
      model.release(holder.get(), code);
    }
  }

  /**
   * Works like {@link #claim} for the row's main code, but spares a link that the row can reuse.
   */
  private Optional<ModelLink> blocker(Url url, ModelLink row) {
    return reusable(url, row).isPresent() ? Optional.empty() : claim(url, row, null);
  }

  /**
   * Finds the link that an undo has moved to the trash, and that the row takes out of it. A link
   * that has neither clicks nor shares makes way for a row with another creation time.
   */
  private Optional<ModelLink> reusable(Url url, ModelLink row) {
    return model
        .find(url)
        .filter(link -> link.url.equals(url) && link.isUndone(url) && !row.isTrashed())
        .filter(link ->
            row.createdAt == null
                || row.createdAt.equals(link.createdAt)
                || link.clicks > 0
                || model.isShared(link));
  }

  /** Gives the row a new link, or replaces all values and codes of a {@link #reusable} one. */
  private ModelLink create(ModelLink row, Url url) {
    ModelLink link = reusable(url, row).orElse(null);
    boolean isNew = link == null;
    if (link == null) {
      link = model.create(url, row.content());
      link.createdAt = row.createdAt;
      link.visitsCounted = row.visitsCounted;
    } else {
      for (Url code : List.copyOf(link.otherCodes.keySet())) {
        model.release(link, code);
      }
      link.reuses++;
      model.save(link, row.content());
      countVisits(link, row);
    }
    // The values of a later version were edited in Goto, so they do not come from a source.
    link.baseline = row.version() == 1 ? Baseline.of(row) : Baseline.unknown(row);
    addCodes(link, row);
    if (isNew && source != Source.ROWS) {
      link.origin = row.origin;
      model.reviveShares(link);
    }
    written.add(link);
    return link;
  }

  private void change(ModelLink link, ModelLink row) {
    if (!written.add(link)) {
      return;
    }
    if (onConflict == OnConflict.UPDATE) {
      update(link, row);
    } else {
      replace(link, row);
    }
  }

  /** Adds the row's new codes too, but never changes or removes one. */
  private void update(ModelLink link, ModelLink row) {
    Baseline.Merge merge =
        Baseline.merge(link, row, Overlay.of(model, source, row, link), matched.contains(row));
    boolean hasNewBaseline =
        Baseline.hasValues(link.baseline) && !Objects.equals(link.baseline, merge.baseline());
    if (addCodes(link, row) || !merge.content().equals(link.content()) || hasNewBaseline) {
      link.addVersion(merge.content());
      link.baseline = merge.baseline();
      model.tags.addAll(merge.content().tags());
    }
    countVisits(link, row);
  }

  /** Counts the visits that the row has more than its link, as far as the link's limit allows. */
  private static void countVisits(ModelLink link, ModelLink row) {
    int allowed = Math.min(row.visitsCounted, link.content().maxVisits());
    link.visitsCounted = Math.max(link.visitsCounted, allowed);
  }

  private void replace(ModelLink link, ModelLink row) {
    Content content = Overlay.of(model, source, row, link).content();
    if (addCodes(link, row) || !content.shown().equals(link.content().shown())) {
      link.addVersion(content);
      model.tags.addAll(content.tags());
    }
    row.otherCodes.forEach((url, state) -> {
      OtherCode code = link.otherCodes.get(url);
      if (code != null && source != Source.ROWS) {
        link.saveCode(url, code.withStateOf(state));
      }
    });
  }

  private ModelLink rename(ModelLink row) {
    for (int suffix = 2; ; suffix++) {
      Url url = row.url.withCode(row.url.code() + "-" + suffix);
      Optional<ModelLink> holder = blocker(url, row);
      if (holder.isEmpty()) {
        return create(row, url);
      }
      if (hasSameTarget(holder.get(), row)) {
        return holder.get();
      }
    }
  }

  /**
   * Adds the row's aliases and previous codes to the link if they are free, and returns whether any
   * were added.
   */
  private boolean addCodes(ModelLink link, ModelLink row) {
    int before = link.otherCodes.size();
    row.otherCodes.forEach((url, code) -> {
      if (!link.has(url) && link.hasRoomForCode() && claim(url, row, link).isEmpty()) {
        link.saveCode(url, url.domain() == link.url.domain() ? code : code.asPrevious());
      }
    });
    return link.otherCodes.size() > before;
  }

  /**
   * Handles a row's aliases and previous codes after the row itself has been imported. If the link
   * has such a code but an undo has trashed it, the code is restored. If the link does not have the
   * code, it counts as a conflict, except in a spreadsheet, where it is imported like a separate
   * row.
   */
  private void addLeftovers(ModelLink row, @Nullable ModelLink link) {
    for (Url code : row.otherCodes.keySet()) {
      if (link != null && link.has(code)) {
        restoreIfUndone(link, code, row);
      } else if (source == Source.ROWS) {
        ModelLink copy = new ModelLink(row.id, code, row.content());
        model
            .find(code)
            .filter(it -> it.url.equals(code) && importedCode(it, copy).equals(Optional.of(code)))
            .ifPresent(_ -> matched.add(copy));
        add(copy, true);
      } else if (source != Source.CSV) {
        hasStopped |= onConflict == OnConflict.FAIL;
      }
    }
  }

  private static void restoreIfUndone(ModelLink link, Url url, ModelLink row) {
    OtherCode code = link.otherCodes.get(url);
    OtherCode imported = Objects.requireNonNull(row.otherCodes.get(url));
    if (code != null && code.trash() == Trash.UNDONE && !imported.trash().isTrashed()) {
      link.saveCode(url, code.withStateOf(imported));
    }
  }

  private static boolean hasSameTarget(ModelLink link, ModelLink row) {
    return link.content().target().equals(row.content().target());
  }
}

package gotourl.cli.apply;

import static java.util.stream.Collectors.toSet;

import gotourl.cli.apply.LinkListFile.Entry;
import gotourl.cli.apply.PlanRequests.Member;
import gotourl.cli.apply.PlanRequests.Step;
import gotourl.cli.apply.PlanRow.Create;
import gotourl.cli.apply.PlanRow.Release;
import gotourl.cli.apply.PlanRow.Unlisted;
import gotourl.cli.apply.PlanRow.Update;
import gotourl.cli.apply.TaggedLinks.Protection;
import gotourl.cli.apply.TaggedLinks.Stored;
import gotourl.console.CommandException;
import gotourl.link.field.LinkField;
import gotourl.text.Plural;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a run changes and keeps. The server has merged each link, and found no conflict. */
final class FilePlan {

  private final PlanRequests requests;
  private final List<Step> steps;

  /** The current codes of the links that have an entry. */
  private final Set<FullCode> listed;

  private final Set<FullCode> trashed;
  private final long listedOutsideTrash;
  private final boolean isFileEmpty;

  private FilePlan(
      PlanRequests requests, List<PlanRow> rows, List<Step> steps, boolean isFileEmpty) {
    this.requests = requests;
    this.steps = steps;
    this.isFileEmpty = isFileEmpty;
    List<Stored> links =
        rows.stream()
            .flatMap(
                row -> row instanceof Update(Stored link, _) ? Stream.of(link) : Stream.empty())
            .toList();
    this.listed = links.stream().map(Stored::code).collect(toSet());
    this.listedOutsideTrash = links.stream().filter(link -> !link.isInTrash()).count();
    this.trashed =
        steps.stream()
            .filter(step -> step.row() instanceof Unlisted && step.has(Member.CHANGES))
            .map(step -> step.row().code())
            .collect(toSet());
  }

  /** Compares the files with the server, and changes nothing. Throws for an error or a conflict. */
  static FilePlan of(PlanRequests requests, List<Path> files, Consumer<String> warnings)
      throws CommandException {
    LineErrors errors = requests.errors();
    List<Entry> entries = LinkListFile.read(files, errors);
    TaggedLinks server = TaggedLinks.read(requests.api(), requests.tag());
    List<PlanRow> rows = ApplyPlanner.plan(entries, server, errors);
    FilePlan plan = new FilePlan(requests, rows, requests.plan(rows, warnings), entries.isEmpty());
    plan.refuseExposure(server);
    errors.throwIfAny("nothing was changed");
    return plan;
  }

  /**
   * Refuses a new or restored link that takes the place of one that someone has deleted, or of a
   * protected one without saying what protects it.
   */
  private void refuseExposure(TaggedLinks server) {
    Set<FullCode> losingCodes = new HashSet<>(trashed);
    Set<FullCode> deleted = new HashSet<>();
    for (Step step : steps) {
      if (step.has(Member.DELETED)) {
        deleted.add(step.row().code());
      }
      if (step.row() instanceof Release release && release.released().isPresent()) {
        losingCodes.add(release.code());
      }
    }
    Map<String, List<Stored>> byDestination =
        server.all().stream()
            .filter(link ->
                link.protection()
                    .filter(it -> it.exists() || deleted.contains(link.code()))
                    .isPresent())
            .filter(link -> link.isInTrash() || losingCodes.contains(link.code()))
            .collect(Collectors.groupingBy(link -> link.protection().orElseThrow().longUrl()));
    for (Step step : byDestination.isEmpty() ? List.<Step>of() : steps) {
      switch (step.row()) {
        case Create(WantedLink wanted) ->
            refuseExposure(step, wanted, Protection.NONE, byDestination, deleted);
        case Update(Stored link, WantedLink wanted) when link.isInTrash() ->
            refuseExposure(step, wanted, link.protection().orElseThrow(), byDestination, deleted);
        default -> {}
      }
    }
  }

  private void refuseExposure(
      Step step,
      WantedLink wanted,
      Protection own,
      Map<String, List<Stored>> byDestination,
      Set<FullCode> deleted) {
    PlanItem.change(step, _ -> false).stream()
        .map(item -> item.newValue(LinkField.LONG_URL).orElse(own.longUrl()))
        .flatMap(url -> byDestination.getOrDefault(url, List.of()).stream())
        .flatMap(old ->
            deleted.contains(old.code())
                ? Stream.of(revival(wanted, old))
                : wanted
                    .omitted(old.protection().orElseThrow(), own)
                    .map(field -> exposure(wanted, old, field))
                    .stream())
        .findFirst()
        .ifPresent(text -> requests.errors().add(wanted.entry().start(), text));
  }

  private static String revival(WantedLink wanted, Stored old) {
    return "%s would be a new link to the destination of %s, which someone has deleted; if you intend that, remove the entry of %2$s in an earlier run, or pass -overwrite"
        .formatted(wanted.code(), old.code());
  }

  private static String exposure(WantedLink wanted, Stored old, LinkField field) {
    return "%s would be a new link to the destination of %s, which %s; to rename that link, give both the same externalId first, and otherwise set %s"
        .formatted(
            wanted.code(),
            old.code(),
            field == LinkField.PASSWORD ? "has a password" : "is private",
            field == LinkField.PASSWORD ? "password, even to null" : "private to true or false");
  }

  /** Returns why the plan looks like an accident, such as a truncated or wrong file. */
  Optional<String> massRemoval() {
    if (isFileEmpty) {
      return Optional.of("the file has no links");
    }
    return trashed.size() > listedOutsideTrash
        ? Optional.of(
            "the file would move %d of %s to the trash"
                .formatted(trashed.size(), Plural.of(trashed.size() + listedOutsideTrash, "link")))
        : Optional.empty();
  }

  Stream<PlanItem> changes() {
    return steps.stream()
        .flatMap(step -> PlanItem.change(step, link -> listed.contains(link.code())).stream());
  }

  /** Returns the links that differ from the file, because someone has changed them in Goto. */
  Stream<PlanItem> kept() {
    return steps.stream().flatMap(step -> PlanItem.kept(step).stream());
  }

  /** Returns whether the caller could save all changes, so that the server has tried them. */
  boolean isValidated() {
    return steps.stream().noneMatch(step -> step.has(Member.NOT_VALIDATED));
  }

  boolean hasComparedPasswords() {
    return steps.stream().noneMatch(step -> step.has(Member.PASSWORD_NOT_COMPARED));
  }

  /**
   * Codes and IDs are released before they are needed. Links go to the trash last, so that an
   * interrupted run removes nothing early.
   */
  void save() throws CommandException {
    List<PlanRow> rows =
        steps.stream().filter(step -> step.has(Member.SAVES)).map(Step::row).toList();
    for (Class<?> kind : List.of(Release.class, Update.class, Create.class, Unlisted.class)) {
      requests.save(rows.stream().filter(kind::isInstance).toList());
      requests.errors().throwIfAny("the file was applied only in part");
    }
  }
}

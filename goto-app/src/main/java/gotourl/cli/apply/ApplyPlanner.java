package gotourl.cli.apply;

import static gotourl.link.field.LinkField.ALIASES;
import static gotourl.link.field.LinkField.AUTHOR;
import static gotourl.link.field.LinkField.EXTERNAL_ID;
import static gotourl.link.field.LinkField.HAS_PASSWORD;
import static gotourl.link.field.LinkField.PASSWORD;
import static gotourl.link.field.LinkField.TITLE;
import static gotourl.link.field.LinkField.VALID_UNTIL;

import gotourl.cli.apply.PlannedChange.ClearExternalId;
import gotourl.cli.apply.PlannedChange.Create;
import gotourl.cli.apply.PlannedChange.Release;
import gotourl.cli.apply.PlannedChange.SendPassword;
import gotourl.cli.apply.PlannedChange.Trash;
import gotourl.cli.apply.PlannedChange.Update;
import gotourl.cli.apply.TaggedLinks.Stored;
import gotourl.console.CommandException;
import gotourl.link.LinkMetadata;
import gotourl.link.PasswordHash;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.service.SeparatorRules;
import gotourl.transfer.model.QuotedText;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the changes that sync the tagged links with a file. */
final class ApplyPlanner {
  private final TaggedLinks server;
  private final LineErrors errors;
  private final List<WantedLink> file = new ArrayList<>();

  /** The entry that has each code of the file, as its short code or as an alias. */
  private final Map<FullCode, WantedLink> claims = new HashMap<>();

  /** The first code of the file for each spelling, in the domains that ignore separators. */
  private final Map<FullCode, FullCode> spellings = new HashMap<>();

  /** The line of each external ID, with its domain. */
  private final Map<List<String>, Integer> externalIds = new HashMap<>();

  /** The entry of each link that stays, by the link's current code. */
  private final Map<FullCode, WantedLink> kept = new HashMap<>();

  private final List<PlannedChange> changes = new ArrayList<>();

  private ApplyPlanner(TaggedLinks server, LineErrors errors) {
    this.server = server;
    this.errors = errors;
  }

  static List<PlannedChange> plan(
      List<LinkListFile.Entry> entries, TaggedLinks server, LineErrors errors)
      throws CommandException {
    ApplyPlanner planner = new ApplyPlanner(server, errors);
    for (LinkListFile.Entry entry : entries) {
      WantedLink.of(entry, server, errors).ifPresent(planner::claimCodes);
    }
    for (WantedLink wanted : planner.file) {
      planner.plan(wanted);
    }
    planner.file.forEach(planner::freeExternalId);
    server.all().stream()
        .filter(link -> !link.isInTrash() && !planner.kept.containsKey(link.code()))
        .forEach(link -> planner.changes.add(new Trash(link)));
    return planner.changes;
  }

  private void claimCodes(WantedLink wanted) {
    for (FullCode code : wanted.codes()) {
      FullCode same = claims.containsKey(code) ? code : otherSpelling(wanted, code);
      WantedLink first = claims.get(same);
      if (first != null) {
        errors.add(
            wanted.line(code),
            "%s is already used on line %d%s"
                .formatted(
                    QuotedText.code(code.code()),
                    first.line(same),
                    same.equals(code)
                        ? ""
                        : ", because the domain ignores hyphens and underscores"));
        return;
      }
      claims.put(code, wanted);
    }
    if (wanted.values().get(EXTERNAL_ID) instanceof String id && !id.isEmpty()) {
      int line = wanted.entry().line(EXTERNAL_ID);
      Integer first = externalIds.putIfAbsent(List.of(wanted.code().domain(), id), line);
      if (first != null) {
        errors.add(
            line, "externalId %s is already used on line %d".formatted(QuotedText.of(id), first));
      }
    }
    file.add(wanted);
  }

  /** Returns an earlier code of another entry that the server would confuse with it, or itself. */
  private FullCode otherSpelling(WantedLink wanted, FullCode code) {
    if (!wanted.domain().ignoresSeparators()) {
      return code;
    }
    LinkKey canonical =
        SeparatorRules.canonical(LinkKey.ofStored(wanted.domain().key(), code.code()));
    FullCode first =
        spellings.computeIfAbsent(new FullCode(code.domain(), canonical.code()), _ -> code);
    // Both can be older than the domain's option.
    boolean isAllowed =
        wanted.codes().contains(first) || (server.hasCode(first) && server.hasCode(code));
    return isAllowed ? code : first;
  }

  private void plan(WantedLink wanted) throws CommandException {
    Optional<Stored> link = match(wanted);
    link.ifPresent(found -> kept.put(found.code(), wanted));
    for (FullCode code : wanted.codes()) {
      if (server.link(code).isPresent() && !server.link(code).equals(link)) {
        errors.add(
            wanted.line(code),
            ("%s cannot become an alias of %s, because it is a link of its own; to delete that link"
                    + " permanently, run \"goto rm -release %s\"")
                .formatted(QuotedText.code(code.code()), wanted.code(), code));
      }
      server
          .holder(code)
          .filter(holder -> link.filter(holder::equals).isEmpty())
          .ifPresent(holder -> changes.add(new Release(code, holder)));
    }
    if (link.isPresent()) {
      update(wanted, link.get());
      return;
    }
    Map<LinkField, @Nullable Object> fields =
        differences(wanted, new Stored(wanted.code(), Map.of()));
    if (!wanted.aliases().isEmpty()) {
      fields.put(ALIASES, texts(wanted.aliases()));
    }
    changes.add(new Create(wanted, fields));
  }

  /**
   * Finds the link with the entry's code. Failing that, the entry renames a link whose code has
   * become its alias, or a link that has left the file and has its external ID or had its code.
   */
  private Optional<Stored> match(WantedLink wanted) {
    String domain = wanted.code().domain();
    return server
        .link(wanted.code())
        .or(() ->
            wanted.aliases().stream().flatMap(alias -> server.link(alias).stream()).findFirst())
        .or(() ->
            server
                .withExternalId(domain, wanted.values().get(EXTERNAL_ID))
                .filter(this::hasLeftFile))
        .or(() ->
            server
                .holder(wanted.code())
                .filter(link -> link.previousCodes().contains(wanted.code()))
                .filter(link -> link.code().domain().equals(domain) && hasLeftFile(link)));
  }

  private boolean hasLeftFile(Stored link) {
    return !claims.containsKey(link.code()) && !kept.containsKey(link.code());
  }

  /** Takes the entry's external ID from another link, unless that link stays in the trash. */
  private void freeExternalId(WantedLink wanted) {
    Stored holder =
        server
            .withExternalId(wanted.code().domain(), wanted.values().get(EXTERNAL_ID))
            .orElse(null);
    if (holder == null) {
      return;
    }
    WantedLink entry = kept.get(holder.code());
    if (entry == null ? !holder.isInTrash() : !entry.code().equals(wanted.code())) {
      changes.add(new ClearExternalId(holder, entry == null));
    }
  }

  private void update(WantedLink wanted, Stored link) throws CommandException {
    Map<LinkField, @Nullable Object> fields = differences(wanted, link);
    boolean repeatsPassword =
        wanted.values().get(PASSWORD) != null && !fields.containsKey(PASSWORD);
    // A previous code already does the work of an alias, and a rename turns the code into one.
    List<FullCode> previous =
        Stream.concat(link.previousCodes().stream(), Stream.of(link.code()))
            .filter(code -> !isClaimedByOther(code, wanted))
            .toList();
    List<FullCode> before =
        link.aliases().stream().filter(code -> !isClaimedByOther(code, wanted)).toList();
    List<FullCode> after =
        Stream.concat(
                wanted.aliases().stream().filter(code -> !previous.contains(code)),
                before.stream()
                    .filter(
                        code -> code.equals(wanted.code()) || server.inactive(code).isPresent()))
            .distinct()
            .toList();
    if (!Set.copyOf(after).equals(Set.copyOf(before))) {
      fields.put(ALIASES, texts(after));
    }
    List<Stored> enabled =
        wanted.aliases().stream()
            .filter(code -> before.contains(code) || previous.contains(code))
            .flatMap(code -> server.inactive(code).stream())
            .toList();
    Update update = new Update(wanted, link, fields, enabled);
    // A dry run sees neither the edit and the rename together, nor a link in the trash.
    long otherCodes =
        Stream.concat(previous.stream(), after.stream())
            .filter(code -> !code.equals(wanted.code()))
            .count();
    if (otherCodes > LinkMetadata.MAX_PREVIOUS_CODES) {
      errors.add(
          wanted.entry().line(ALIASES),
          "the link would have more than %d aliases and previous codes; delete one with \"goto rm -release\""
              .formatted(LinkMetadata.MAX_PREVIOUS_CODES));
    }
    // The server would move an expired link to the trash again.
    boolean wasTrashedForExpiry = link.get(AUTHOR) == null && link.get(VALID_UNTIL) != null;
    boolean isChanged =
        !fields.isEmpty()
            || !enabled.isEmpty()
            || update.renames()
            || (link.isInTrash() && !wasTrashedForExpiry);
    if (isChanged) {
      changes.add(update);
    }
    if (repeatsPassword && (!link.isInTrash() || isChanged)) {
      changes.add(new SendPassword(wanted));
    }
  }

  private boolean isClaimedByOther(FullCode code, WantedLink wanted) {
    return !claims.getOrDefault(code, wanted).code().equals(wanted.code());
  }

  private static List<String> texts(List<FullCode> codes) {
    return codes.stream().map(FullCode::code).toList();
  }

  private Map<LinkField, @Nullable Object> differences(WantedLink wanted, Stored link)
      throws CommandException {
    Map<LinkField, @Nullable Object> fields = new EnumMap<>(LinkField.class);
    for (var value : wanted.values().entrySet()) {
      if (!isSame(value.getKey(), value.getValue(), link)) {
        fields.put(value.getKey(), value.getValue());
      }
    }
    return fields;
  }

  private boolean isSame(LinkField field, @Nullable Object value, Stored link)
      throws CommandException {
    if (field == PASSWORD) {
      // Only the server can compare a password, see SendPassword.
      return Boolean.TRUE.equals(link.get(HAS_PASSWORD))
          ? value instanceof String text && PasswordHash.isPassword(text)
          : value == null;
    }
    if (field == LinkField.OWNER) {
      return link.get(field) == null
          ? "none".equals(value)
          : value instanceof String name && server.isOwner(name, link);
    }
    return StoredValues.areSame(field, value, link.get(field))
        || (field == TITLE && StoredValues.areSame(field, value, link.typedTitle()));
  }
}

package gotourl.transfer;

import gotourl.link.Aliases;
import gotourl.link.ApplyBase;
import gotourl.link.DomainMoveRules;
import gotourl.link.ImportBaseline;
import gotourl.link.ImportOrigin;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.CodeReference;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkField;
import gotourl.link.rule.Condition;
import gotourl.link.rule.Rule.RuleFault;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import gotourl.text.Utf16;
import gotourl.transfer.model.BlockingReads;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.FieldChecksums;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.RowReport.RowLink;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.StatedFields;
import gotourl.transfer.redirects.Refusals;
import gotourl.transfer.redirects.TargetSite;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Validates imported links, and converts each one into a link for this server or a reason for
 * rejecting it.
 */
final class LinkValidator {

  sealed interface Result {}

  /**
   * A valid link. Whether its code is available is checked later.
   *
   * @param visitsAsClicks the number of past visits that are imported as clicks, and so excluded
   *     from the visit total
   * @param sourceKey the key as the row spells it, even if its link has another one here
   */
  record Valid(
      LinkKey key,
      LinkContent content,
      ImportOrigin origin,
      int visitsAsClicks,
      StatedFields stated,
      RowLink details,
      LinkKey sourceKey)
      implements Result {

    Valid by(int author) {
      return author == content.author() ? this : withContent(content.withAuthor(author));
    }

    /**
     * Returns the content of a new link. A later version was edited in another Goto, so its values
     * are no baseline.
     */
    LinkContent newContent() {
      ImportBaseline baseline = content.metadata().baseline();
      return origin.version() == 1 || baseline.isNone()
          ? content
          : content.withMetadata(content.metadata().withBaseline(FieldChecksums.unknown(baseline)));
    }

    /** Returns the key of the link if this is the row of an alias or a previous code. */
    Optional<LinkKey> linkKey() {
      return content.settings().movedTo().map(key::resolve);
    }

    /** The row of an alias or previous code has none if its copy of the target is not allowed. */
    boolean hasTarget() {
      return !content.target().isEmpty();
    }

    /** Returns the row of an alias or previous code for the link with this key and content. */
    Valid asCodeOf(LinkKey link, LinkContent linked) {
      return withContent(linked.movedTo(key.referenceTo(link), true).withOwnValuesOf(content));
    }

    /** Returns the row for the key that its link has here. */
    Valid at(LinkKey other) {
      return new Valid(other, content, origin, visitsAsClicks, stated, details, sourceKey);
    }

    /** Returns a copy that lists these codes, as aliases if they are aliases in {@code source}. */
    Valid withOtherCodes(List<LinkKey> codes, Valid source) {
      List<String> aliases =
          source.key.domain() == key.domain() ? source.content.metadata().aliases() : List.of();
      List<String> references = codes.stream().map(key::referenceTo).toList();
      return withContent(
          content.withMetadata(content.metadata().withOtherCodes(references, aliases)));
    }

    Valid asChanged() {
      return new Valid(
          key, content, origin, visitsAsClicks, stated, details.asChanged(), sourceKey);
    }

    /** Returns the row as if it said nothing about an external ID. */
    Valid withoutExternalId() {
      return new Valid(
          key,
          content.withMetadata(content.metadata().withExternalId("")),
          origin,
          visitsAsClicks,
          stated.without(LinkField.EXTERNAL_ID),
          details,
          sourceKey);
    }

    Valid withContent(LinkContent other) {
      return new Valid(key, other, origin, visitsAsClicks, stated, details, sourceKey);
    }

    /**
     * Returns a copy whose visit total excludes the {@code count} visits that are imported as
     * clicks.
     */
    Valid withVisitsAsClicks(int count) {
      long others = Math.max(0, content.metadata().importedVisits() - count);
      return new Valid(
          key,
          content.withMetadata(
              content
                  .metadata()
                  .withImportedVisits(others)
                  .withBaseline(
                      FieldChecksums.withPastVisits(content.metadata().baseline(), count))),
          origin,
          count,
          stated,
          details,
          sourceKey);
    }
  }

  /**
   * An invalid link.
   *
   * @param pointsToThisServer whether one of its URLs was refused for that reason
   */
  record Invalid(String reason, Diagnostic diagnostic, boolean pointsToThisServer)
      implements Result {}

  /** Limits {@link #parsedTags} to less than 1 MB. */
  private static final int MAX_PARSED_TAGS = 1_024;

  private final LinkStore store;
  private final UrlPolicy policy;
  private final UrlPolicy chainPolicy;
  private final ImportDomains domains;
  private final Instant now;

  /** The recently parsed tag names, because a few tags usually recur in many rows. */
  private final Map<String, TagName.Parsed> parsedTags = new HashMap<>();

  /** Whether the link that is being validated has a URL on this server. */
  private boolean pointsToThisServer;

  /** Creates a validator that reports the state of each link at the time {@code now}. */
  LinkValidator(LinkStore store, UrlPolicy policy, ImportDomains domains, Instant now) {
    this.store = store;
    this.now = now;
    this.policy = policy;
    this.chainPolicy = policy.withOwnHosts(_ -> false);
    this.domains = domains;
  }

  /**
   * Validates a {@linkplain #repair repaired} link. May block on the store if a domain has to be
   * created.
   */
  Result validate(SourceLink link) {
    pointsToThisServer = false;
    try {
      return valid(link);
    } catch (InvalidRowException refusal) {
      return new Invalid(refusal.reason(), refusal.diagnostic(), pointsToThisServer);
    }
  }

  /** Returns a validator that accepts URLs on this server. */
  LinkValidator allowingChains() {
    return new LinkValidator(store, chainPolicy, domains, now);
  }

  private UrlPolicy.Checked check(String url) {
    UrlPolicy.Checked checked = policy.check(url);
    pointsToThisServer |=
        checked instanceof UrlPolicy.Refused refused && refused.fault() == UrlPolicy.Fault.LOOP;
    return checked;
  }

  private Valid valid(SourceLink link) throws InvalidRowException {
    refusePartial(link);
    NamedDomain named = domains.of(link.domain());
    if (link.code().equals(SourceLink.HOME_PAGE)) {
      throw Refusals.homePage(named.name(), link.target());
    }
    DomainKey domain = named.domain();
    LinkKey key =
        switch (LinkKey.parse(domain, link.code())) {
          case LinkKey.Valid valid -> valid.key();
          case LinkKey.Invalid(LinkKey.Fault fault) ->
              throw refused(link, fault.message(), Code.INVALID_CODE.of());
        };
    // An alias or previous code has only a copy of the target, which may be out of date.
    boolean isCopy = !link.settings().isCurrentCode();
    UrlPolicy.Checked checked = isCopy ? chainPolicy.check(link.target()) : check(link.target());
    String target =
        isCopy && checked instanceof UrlPolicy.Refused
            ? ""
            : accepted(link, "target", link.target(), checked);
    LinkMetadata metadata = metadata(named, key, link);
    // Its row may also show the settings of its link, which only the link stores.
    LinkSettings settings =
        isCopy ? LinkSettings.NONE.withOwnValuesOf(link.settings()) : settings(key, link);
    if (isCopy) {
      String text = settings.movedTo().orElseThrow();
      Optional<String> current = otherCode(named, key, link, text);
      if (current.isEmpty()) {
        throw refused(
            link,
            "it is a previous code of "
                + QuotedText.of(text)
                + ", which is not a separate short URL on this server");
      }
      settings = settings.withMovedTo(current);
    } else if (domains.wouldPublish(link.domain(), named)) {
      settings = settings.withPrivate(true);
    }
    LinkContent content = new LinkContent(target, settings, metadata, link.author());
    if (!link.metadata().aliases().isEmpty()) {
      content = withAliases(domain, link, content);
    }
    if (!isCopy && link.stated().base().isEmpty()) {
      ImportBaseline baseline = FieldChecksums.baseline(key, link.origin(), content);
      content = content.withMetadata(content.metadata().withBaseline(baseline));
    }
    RowLink details =
        new RowLink(
            named.name(),
            link.domain(),
            target.isEmpty() ? QuotedText.shortened(link.target()) : target,
            metadata.title(),
            link.tags(),
            link.visits(),
            new LinkStates(now, _ -> link.origin().visits()).of(settings, 0),
            false,
            content.settings().movedTo().orElse(""));
    return new Valid(
        key,
        content,
        isCopy ? link.origin().withVisits(0) : link.origin(),
        0,
        link.stated(),
        details,
        key);
  }

  private LinkMetadata metadata(NamedDomain domain, LinkKey key, SourceLink link)
      throws InvalidRowException {
    boolean isBare =
        link.title().isEmpty()
            && link.note().isEmpty()
            && link.tags().isEmpty()
            && link.origin().previousCodes().isEmpty()
            && link.metadata().equals(LinkMetadata.EMPTY);
    return isBare
        ? LinkMetadata.EMPTY
        : new LinkMetadata(
            link.title(),
            link.note(),
            tags(link),
            link.visits(),
            formerCodes(domain, key, link),
            List.of(),
            link.metadata().owner(),
            link.metadata().fetchedTitle(),
            ImportBaseline.NONE,
            link.metadata().archived(),
            link.settings().isCurrentCode() ? link.metadata().externalId() : "",
            ApplyBase.NONE);
  }

  private static void refusePartial(SourceLink link) throws InvalidRowException {
    if (link.code().isEmpty()) {
      throw link.target().isEmpty()
          ? new InvalidRowException(
              "the code and the destination are missing", Code.MISSING_CODE.of())
          : new InvalidRowException(
              "the code is missing for "
                  + QuotedText.of(link.target())
                  + "; add one, or for a table pass -missing-codes generate",
              Code.MISSING_CODE.of(link.target()));
    }
    if (link.target().isEmpty()) {
      throw refused(link, "the destination is missing", Code.MISSING_URL.of());
    }
    if (TargetSite.isRelative(link.target())) {
      InvalidRowException relative = Refusals.relativeTarget(link.target());
      throw refused(link, relative.reason(), relative.diagnostic());
    }
  }

  static String named(SourceLink link) {
    String code = QuotedText.code(link.code());
    return link.domain().isEmpty() ? code : code + " on " + QuotedText.of(link.domain());
  }

  /**
   * Returns the link with a title, note and tags that fit, and without an invalid expired URL. The
   * link works without them, so a fault in them is a warning.
   */
  SourceLink repair(SourceLink source, BiConsumer<String, Diagnostic> warnings) {
    SourceLink link = withValidExpiredUrl(source, warnings);
    String title = link.title();
    for (int i = 0; i < title.length(); i++) {
      if (Character.isISOControl(title.charAt(i))) {
        title = title.replace(title.charAt(i), ' ');
      }
    }
    title = fitted("title", title.strip(), LinkMetadata.MAX_TITLE_LENGTH, warnings);
    String note = fitted("note", link.note(), LinkMetadata.MAX_NOTE_LENGTH, warnings);
    List<String> tags = link.tags().isEmpty() ? link.tags() : validTags(link.tags(), warnings);
    return title.equals(link.title()) && note.equals(link.note()) && tags.equals(link.tags())
        ? link
        : link.withTitle(title).withNote(note).withTags(tags);
  }

  private SourceLink withValidExpiredUrl(SourceLink link, BiConsumer<String, Diagnostic> warnings) {
    String url = link.settings().expiredUrl().orElse(null);
    if (url != null && chainPolicy.check(url) instanceof UrlPolicy.Refused(String reason, _)) {
      warnings.accept(
          "ignored the expiredUrl " + QuotedText.of(url) + ": " + reason,
          Code.IGNORED_VALUE.of("expiredUrl"));
      return link.withSettings(link.settings().withExpiredUrl(Optional.empty()))
          .withStated(link.stated().without(LinkField.EXPIRED_URL));
    }
    return link;
  }

  private static String fitted(
      String part, String text, int maxLength, BiConsumer<String, Diagnostic> warnings) {
    if (!Utf16.isWellFormed(text)) {
      warnings.accept(
          "ignored the " + part + ", which contains invalid Unicode", Code.IGNORED_VALUE.of(part));
      return "";
    }
    int length = LinkMetadata.length(text);
    if (length <= maxLength) {
      return text;
    }
    warnings.accept(
        "the " + part + " was truncated from " + length + " to " + maxLength + " characters",
        Code.TEXT_TRUNCATED.of(Integer.toString(maxLength)));
    return text.substring(0, text.offsetByCodePoints(0, maxLength)).stripTrailing();
  }

  private List<String> validTags(List<String> tags, BiConsumer<String, Diagnostic> warnings) {
    List<String> valid = new ArrayList<>(tags.size());
    for (String tag : tags) {
      String fault =
          switch (parseTag(tag)) {
            case TagName.Valid _ ->
                valid.size() < Tags.MAX_COUNT || valid.contains(tag)
                    ? ""
                    : " because the link has too many tags";
            case TagName.Invalid invalid -> ", which " + invalid.fault().message();
          };
      if (fault.isEmpty()) {
        valid.add(tag);
      } else {
        warnings.accept("ignored the tag " + QuotedText.of(tag) + fault, Code.IGNORED_TAG.of(tag));
      }
    }
    return valid;
  }

  private Tags tags(SourceLink link) {
    if (link.tags().isEmpty()) {
      return Tags.NONE;
    }
    List<TagName> names = new ArrayList<>(link.tags().size());
    for (String each : link.tags()) {
      if (parseTag(each) instanceof TagName.Valid(TagName name)) {
        names.add(name);
      }
    }
    return Tags.of(names);
  }

  private TagName.Parsed parseTag(String text) {
    if (text.length() > TagName.MAX_CHARS) {
      return TagName.parse(text);
    }
    if (parsedTags.size() == MAX_PARSED_TAGS) {
      parsedTags.clear();
    }
    return parsedTags.computeIfAbsent(text, TagName::parse);
  }

  private static LinkContent withAliases(DomainKey domain, SourceLink link, LinkContent content)
      throws InvalidRowException {
    if (!content.settings().isCurrentCode()) {
      throw refused(link, "a link with movedTo cannot have aliases");
    }
    return switch (Aliases.check(domain, link.code(), content, link.metadata().aliases())) {
      case Aliases.Valid valid -> valid.content();
      case Aliases.Refused(String reason) ->
          throw refused(link, "the aliases " + QuotedText.escaped(reason));
    };
  }

  private List<String> formerCodes(NamedDomain domain, LinkKey key, SourceLink link)
      throws InvalidRowException {
    if (link.origin().previousCodes().isEmpty()) {
      return List.of();
    }
    if (link.origin().previousCodes().size() > LinkMetadata.MAX_PREVIOUS_CODES) {
      throw refused(
          link, "the link has more than " + LinkMetadata.MAX_PREVIOUS_CODES + " previous codes");
    }
    List<String> codes = new ArrayList<>();
    for (String text : link.origin().previousCodes()) {
      otherCode(domain, key, link, text)
          .filter(code -> !codes.contains(code))
          .ifPresent(codes::add);
    }
    for (String code : codes) {
      if (CodeReference.parse(code).domain().isPresent()
          && DomainMoveRules.isTooLong(key.resolve(code).code())) {
        throw refused(link, "a previous code in another domain is too long");
      }
    }
    return List.copyOf(codes);
  }

  /**
   * Validates a previous code ({@code formerCodes}) or the code that a link was moved to ({@code
   * movedTo}), and returns it as it is stored. The result is empty if version 0.3.0 has exported
   * the domain's number, or if the import merges two domains so that the link would refer to
   * itself.
   */
  private Optional<String> otherCode(NamedDomain own, LinkKey key, SourceLink link, String text)
      throws InvalidRowException {
    CodeReference reference = CodeReference.parse(text);
    Optional<String> name = reference.domain();
    if (name.filter(each -> each.chars().allMatch(Character::isDigit)).isPresent()) {
      return Optional.empty();
    }
    NamedDomain domain = name.isPresent() ? domains.of(name.get()) : own;
    return switch (LinkKey.parse(domain.domain(), reference.code())) {
      case LinkKey.Valid(LinkKey other) ->
          name.isPresent() && domain.name().equals(own.name()) && other.equals(key)
              ? Optional.empty()
              : Optional.of(key.referenceTo(other));
      case LinkKey.Invalid(LinkKey.Fault fault) ->
          throw refused(
              link,
              "invalid code "
                  + QuotedText.of(text)
                  + " in formerCodes or movedTo: "
                  + fault.message());
    };
  }

  private LinkSettings settings(LinkKey key, SourceLink link) throws InvalidRowException {
    if (link.settings().endsBeforeItBegins()) {
      throw refused(link, "validUntil must be after validSince", Code.DATE_ORDER.of());
    }
    if (link.settings().isTooDeepForPaths(link.code())) {
      throw refused(
          link,
          "a code with more than "
              + LinkSettings.MAX_PREFIX_SEGMENTS
              + " segments cannot have a template or extraPath",
          Code.INVALID_CODE.of());
    }
    LinkSettings settings = link.settings();
    UrlTemplate template = settings.template().orElse(null);
    if (template != null) {
      var _ = accepted(link, "template", template.text(), check(template.directory()));
    }
    String expiredUrl = settings.expiredUrl().orElse(null);
    if (expiredUrl != null) {
      String url = accepted(link, "expiredUrl", expiredUrl, check(expiredUrl));
      settings = settings.withExpiredUrl(Optional.of(url));
    }
    if (link.rules().isEmpty()) {
      return settings;
    }
    return switch (RulesReader.parse(
        link.rules(), this::check, each -> isExisting(each, key, link))) {
      case Rules.Valid(Rules rules) -> settings.withRules(rules);
      case Rules.Invalid(List<RuleFault> faults) ->
          throw refused(
              link,
              QuotedText.escaped(faults.getFirst().place() + ": " + faults.getFirst().reason()));
    };
  }

  /**
   * Returns whether a condition was saved in the Goto that has exported the row, or in this one.
   */
  private boolean isExisting(Condition condition, LinkKey key, SourceLink row) {
    return row.origin().number() != ImportOrigin.NO_NUMBER
        || BlockingReads.find(store, key)
            .filter(link -> link.settings().rules().contains(condition))
            .isPresent();
  }

  /** Returns the checked URL, or refuses the row because of the {@code text} in this field. */
  private static String accepted(
      SourceLink link, String field, String text, UrlPolicy.Checked checked)
      throws InvalidRowException {
    return switch (checked) {
      case UrlPolicy.Accepted(String url) -> url;
      case UrlPolicy.Refused(String reason, _) ->
          throw new InvalidRowException(
              named(link) + " with " + field + " " + QuotedText.of(text) + ": " + reason,
              Code.INVALID_URL.of(text));
    };
  }

  private static InvalidRowException refused(SourceLink link, String reason) {
    return refused(link, reason, Diagnostic.NONE);
  }

  private static InvalidRowException refused(
      SourceLink link, String reason, Diagnostic diagnostic) {
    return new InvalidRowException(named(link) + ": " + reason, diagnostic);
  }
}

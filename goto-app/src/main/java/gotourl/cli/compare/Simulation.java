package gotourl.cli.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.cli.client.ApiClient;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.ImportOrigin;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.code.DomainKey;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.url.RequestUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.text.Utf16;
import gotourl.transfer.export.ExportWriter;
import gotourl.transfer.model.ExportNames;
import gotourl.transfer.model.SourceLink;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What Goto would answer for a URL, as the API reports it.
 *
 * @param link the fields of the matching link, which are empty if there is none
 */
public record Simulation(
    Reply reply,
    String domain,
    String code,
    boolean isAvailable,
    boolean isImported,
    Map<String, @Nullable Object> link) {

  public static List<Simulation> of(ApiClient api, List<RequestUrl> urls) throws CommandException {
    Map<String, List<String>> body = Map.of("urls", urls.stream().map(RequestUrl::text).toList());
    List<Simulation> all = new ArrayList<>();
    for (var json : api.sendJson("POST", "simulations", body).list("results")) {
      all.add(
          new Simulation(
              Reply.of(
                  urls.get(all.size()),
                  (int) JsonTree.count(json, "status"),
                  JsonTree.text(json, "location")),
              JsonTree.text(json, "domain"),
              JsonTree.text(json, "shortCode"),
              Boolean.TRUE.equals(json.get("available")),
              Boolean.TRUE.equals(json.get("imported")),
              json.get("link") instanceof Map<?, ?> link ? JsonTree.members(link) : Map.of()));
    }
    return all;
  }

  /** Returns why the server would not accept one of these targets. */
  static Optional<String> refusal(ApiClient api, List<String> targets) throws CommandException {
    // Truncating a target that is too long anyway keeps the request within the API's limit.
    List<String> sent =
        targets.stream()
            .map(each -> Utf16.truncate(each, UrlPolicy.MAX_TARGET_LENGTH + 1))
            .toList();
    Map<String, List<String>> body = Map.of("urls", List.of(), "targets", sent);
    return api.sendJson("POST", "simulations", body).object().get("targetErrors")
            instanceof List<?> errors
        ? errors.stream().map(String::valueOf).filter(error -> !error.isEmpty()).findFirst()
        : Optional.empty();
  }

  String text(String field) {
    return JsonTree.text(link, field);
  }

  boolean is(LinkState state) {
    return text("state").equals(state.label());
  }

  Optional<Instant> time(String field) {
    return Optional.of(text(field)).filter(time -> !time.isEmpty()).map(Instant::parse);
  }

  /** Returns whether the link has the target of a row, which may lack its scheme. */
  boolean hasTarget(String target) {
    Reply stored = new Reply(reply.status(), text("longUrl"));
    return stored.redirectsTo(target)
        || stored.redirectsTo("https://" + target)
        || (isActive() && reply.redirectsTo(target));
  }

  /** Returns whether the path belongs to one of the server's own pages. */
  boolean isReserved() {
    return reply.status() == 0;
  }

  /** Returns whether a link answers, as opposed to an error page or the domain's fallback. */
  boolean isActive() {
    return text("state").equals("active") && !reply.isMissing();
  }

  /** Returns whether the link asks visitors for a password or a sign-in. */
  boolean isProtected() {
    return isActive() && (!reply.isRedirect() || Boolean.TRUE.equals(link.get("private")));
  }

  /** Returns whether the link is protected now, or will be once it is active. */
  boolean isRestricted() {
    return isProtected()
        || Boolean.TRUE.equals(link.get("hasPassword"))
        || Boolean.TRUE.equals(link.get("private"));
  }

  /** Returns whether the URL has the link's own code, and not an alias, prefix or variant of it. */
  boolean isExact() {
    return code.equals(text("shortCode")) && domain.equals(linkDomain());
  }

  String linkDomain() {
    return link.get("domain") == null ? DomainKey.DEFAULT_NAME : text("domain");
  }

  /** Returns an import line for the existing link that redirects like this, if there can be one. */
  String replacement(Reply wanted, Map<String, @Nullable Object> otherChanges) {
    Map<String, @Nullable Object> changes = new HashMap<>(otherChanges);
    if (!wanted.redirectsTo(reply.location())) {
      changes.put("longUrl", wanted.location());
    }
    if (wanted.status() != reply.status()) {
      changes.put("redirectStatus", wanted.status());
    }
    return replacement(changes);
  }

  /** Returns an import line that changes only these fields, unless it would be refused. */
  String replacement(Map<String, @Nullable Object> changes) {
    if (!isExact() || isRestricted() || link.get("blockedTargets") != null) {
      return "";
    }
    Map<String, @Nullable Object> line =
        new LinkedHashMap<>(Map.of(ExportNames.TYPE, ExportNames.LINK));
    line.putAll(link);
    line.keySet().removeAll(List.of(ExportNames.VERSION, ExportNames.CHANGED_AT));
    line.putAll(changes);
    line.put(ExportNames.FIELDS, changes.keySet().stream().sorted().toList());
    return JsonTree.write(line) + "\n";
  }

  /**
   * Returns an import line for a new link with the fields of a row, that redirects like this.
   * Returns an empty string if such a link would be refused or inactive.
   */
  String creation(SourceLink row, Reply wanted) {
    // An update takes version 1 for the source's earlier state, so it would revert such a fix.
    boolean isEdit =
        !row.settings().enabled()
            || (row.rules().isEmpty() && !wanted.redirectsTo(row.target()))
            || !List.of(LinkSettings.DEFAULT_STATUS, wanted.status())
                .contains(row.settings().redirectStatus());
    SourceLink created =
        row.withCode(code)
            .withDomain(domain.equals(DomainKey.DEFAULT_NAME) ? "" : domain)
            .withTarget(row.rules().isEmpty() ? wanted.location() : row.target())
            .withSettings(settings ->
                settings
                    .withRedirectStatus(wanted.status())
                    .withEnabled(true)
                    .withMovedTo(Optional.empty()))
            .withMetadata(row.metadata().withOtherCodes(List.of(), List.of()))
            .withOrigin(
                new ImportOrigin(
                    ImportOrigin.NO_NUMBER,
                    isEdit ? 2 : 1,
                    row.origin().created(),
                    Optional.empty(),
                    0))
            .withAuthor(LinkContent.NO_AUTHOR);
    if (LinkState.of(created.settings(), 0, Instant.now(), _ -> 0) != LinkState.ACTIVE
        || created.settings().isTooDeepForPaths(code)
        || RulesReader.parse(row.rules(), UrlPolicy.Accepted::new) instanceof Rules.Invalid) {
      return "";
    }
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try {
      ExportWriter writer = new ExportWriter(line, /* isSensitive= */ true);
      writer.link(created);
      writer.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return line.toString(UTF_8);
  }
}

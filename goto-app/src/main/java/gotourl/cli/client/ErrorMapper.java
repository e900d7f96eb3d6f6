package gotourl.cli.client;

import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.outbound.OutboundRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts an error response of the server to a message for the user. */
public final class ErrorMapper {

  /** The API fields, other than link fields, that have a flag of the same name in kebab case. */
  static final Set<String> FIELDS_WITH_FLAGS =
      Set.of(
          "author",
          "bots",
          "by",
          "charset",
          "color",
          "createdAfter",
          "createdBefore",
          "creationsPerHour",
          "cursor",
          "description",
          "domains",
          "dryRun",
          "errorCorrection",
          "events",
          "expiresAt",
          "from",
          "interval",
          "limit",
          "margin",
          "onConflict",
          "order",
          "purge",
          "release",
          "role",
          "scopes",
          "search",
          "sensitive",
          "size",
          "state",
          "tag",
          "tagsMode",
          "to",
          "top",
          "zone");

  static final String PROBLEM = "application/problem+json";

  /** The maximum length of an error text. A longer body is probably a web page. */
  private static final int MAX_WORDS_CHARS = 500;

  private static final String NOT_FOUND = "urn:goto:problem:not-found";

  private static final String INVALID_TOKEN = "invalid_token";

  private ErrorMapper() {}

  static CommandException of(HttpReply reply, String root) {
    return read(reply, root, Optional.empty()).withHttpStatus(reply.status());
  }

  /**
   * Converts an error response to an exception. If the API key lacks a required scope, the message
   * names that scope.
   */
  static CommandException of(HttpReply reply, String root, OutboundRequest request) {
    return read(reply, root, Optional.of(request)).withHttpStatus(reply.status());
  }

  private static CommandException read(
      HttpReply reply, String root, Optional<OutboundRequest> request) {
    if (reply.status() >= 300 && reply.status() < 400) {
      return new CommandException(
          root
              + " redirects to "
              + reply.header("Location")
              + "; set -server or GOTO_SERVER to the server's final URL");
    }
    if (reply.isSuccessful()) {
      return unexpected(reply, root);
    }
    return reply.hasContentType(PROBLEM) ? problem(reply, root, request) : text(reply, root);
  }

  private static CommandException problem(
      HttpReply reply, String root, Optional<OutboundRequest> request) {
    Map<String, @Nullable Object> problem;
    try {
      problem = reply.object();
    } catch (CommandException broken) {
      return unexpected(reply, root);
    }
    if (reply.status() == 401) {
      return unauthenticated(reply, root, message(problem));
    }
    if (reply.status() == 403) {
      return new CommandException("permission denied: " + clause(message(problem)));
    }
    String path =
        request.map(asked -> asked.url().path().replaceFirst("^.*?/-/api/v1/", "")).orElse("");
    if (request.isPresent() && isHidden(problem)) {
      return new CommandException(
          "permission denied: this requires an API key with the "
              + scope(request.get().method(), path));
    }
    // The fields of a handover are the command's arguments.
    UnaryOperator<String> names =
        path.equals("owners/handover") ? name -> name.toUpperCase(Locale.ROOT) : ErrorMapper::flag;
    if (isTemporary(reply)) {
      return CommandException.temporary(message(problem) + retryHint(reply));
    }
    List<Map<String, @Nullable Object>> errors = errors(problem);
    if (errors.size() > 1) {
      return new CommandException(
          errors.size() + " errors:",
          errors.stream().map(error -> "  " + fieldError(error, names)).toList());
    }
    return new CommandException(
        errors.size() == 1 && isDetail(errors.getFirst(), problem)
            ? fieldError(errors.getFirst(), names)
            : message(problem));
  }

  private static String flag(String name) {
    if (name.equals(LinkOption.LONG_URL.field())) {
      return "URL";
    }
    return LinkOption.ofField(name)
        .or(() ->
            FIELDS_WITH_FLAGS.contains(name)
                ? Optional.of(name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT))
                : Optional.empty())
        .map(flag -> "-" + flag)
        .orElse(name);
  }

  private static CommandException unauthenticated(HttpReply reply, String root, String message) {
    return reply.header("WWW-Authenticate").contains(INVALID_TOKEN)
        ? new CommandException(
            root + " rejected the API key: it is revoked, expired or belongs to another server")
        : new CommandException(message);
  }

  /** Turns a sentence of the server into the end of a message. */
  private static String clause(String sentence) {
    return sentence.isEmpty()
        ? sentence
        : Character.toLowerCase(sentence.charAt(0))
            + sentence.substring(1).replaceFirst("\\.$", "");
  }

  /** Returns whether the server has hidden a path from a key that lacks the scope to use it. */
  private static boolean isHidden(Map<String, @Nullable Object> problem) {
    return NOT_FOUND.equals(problem.get("type"))
        && message(problem).contains("nothing for this API key");
  }

  /** Returns what a hidden path requires, because the server gives no reason for hiding it. */
  private static String scope(String method, String path) {
    boolean reads = method.equals("GET");
    return switch (path.split("/", 2)[0]) {
      case "links" -> (reads ? "read" : path.equals("links") ? "create" : "write") + " scope";
      case "changes", "clicks", "owners", "utm-templates", "export", ApiClient.STATS ->
          (reads ? "read" : "write") + " scope";
      case "tags" -> "read scope and no domain restrictions";
      case "shares" -> "read and write scopes";
      case "domains" -> (reads ? "read" : "admin") + " scope";
      case "jobs" -> (path.equals("jobs") ? "read" : "admin") + " scope";
      default -> "admin scope";
    };
  }

  /** Formats a problem as one line, using its field errors, its detail or its title. */
  public static String message(Map<String, @Nullable Object> problem) {
    List<Map<String, @Nullable Object>> errors = errors(problem);
    if (errors.size() > 1) {
      return errors.stream()
          .map(error -> fieldError(error, UnaryOperator.identity()))
          .collect(Collectors.joining("; "));
    }
    String detail = JsonTree.text(problem, "detail");
    return detail.isEmpty() ? JsonTree.text(problem, "title") : detail;
  }

  private static List<Map<String, @Nullable Object>> errors(Map<String, @Nullable Object> problem) {
    return JsonTree.objects(problem.get("errors"));
  }

  private static String fieldError(
      Map<String, @Nullable Object> error, UnaryOperator<String> name) {
    return name.apply(JsonTree.text(error, "field")) + " " + JsonTree.text(error, "reason");
  }

  /** Returns whether the problem's detail only repeats its single field error. */
  private static boolean isDetail(
      Map<String, @Nullable Object> error, Map<String, @Nullable Object> problem) {
    return JsonTree.text(problem, "detail").startsWith(fieldError(error, UnaryOperator.identity()));
  }

  /** Converts a plain text response, which the server sends outside the API. */
  private static CommandException text(HttpReply reply, String root) {
    String text = reply.text();
    if (!reply.hasContentType("text/plain") || text.isEmpty() || text.length() > MAX_WORDS_CHARS) {
      return unexpected(reply, root);
    }
    return isTemporary(reply)
        ? CommandException.temporary(text + retryHint(reply))
        : new CommandException(text);
  }

  private static CommandException unexpected(HttpReply reply, String root) {
    String message =
        ("%s returned an unexpected response (status %d); check that -server points to a "
                + "Goto server")
            .formatted(root, reply.status());
    return isTemporary(reply) ? CommandException.temporary(message) : new CommandException(message);
  }

  private static boolean isTemporary(HttpReply reply) {
    return reply.status() == 429 || reply.status() >= 500 || !reply.header("Retry-After").isEmpty();
  }

  private static String retryHint(HttpReply reply) {
    String seconds = reply.header("Retry-After");
    return seconds.isEmpty() ? "" : " (retry in " + seconds + " s)";
  }
}

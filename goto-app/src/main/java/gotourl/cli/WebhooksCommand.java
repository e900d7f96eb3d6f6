package gotourl.cli;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.client.LinkOption;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.command.Subcommands;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.RemoteAction;
import gotourl.cli.remote.RemoteCommandGroup;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** {@code goto webhooks}: manages and tests the webhooks of a running server. */
final class WebhooksCommand extends RemoteCommandGroup {

  private static final String PATH = "webhooks";

  /** The URLs that accept only a chat format. The dashboard has the same list. */
  private static final Map<String, String> CHAT_URLS =
      Map.of(
          "slack", "hooks\\.slack(-gov)?\\.com/services/.+",
          "discord", "(\\w+\\.)?discord(app)?\\.com/api(/v\\d+)?/webhooks/\\d+/[^/?]+/?(\\?.*)?",
          "teams", "[\\w-]+\\.webhook\\.office\\.com/.+");

  /** Matches the URL of any Power Automate flow, which may be a Teams workflow. */
  private static final String FLOW_URL =
      "(?i)https://[\\w.-]+\\.(logic\\.azure|api\\.powerplatform)\\.com(:443)?/.+";

  private static final CommandOption URL = new CommandOption("url", "URL", "the new URL");
  private static final CommandOption DESCRIPTION =
      new CommandOption("description", "TEXT", "what the webhook is for");
  private static final CommandOption EVENTS =
      new CommandOption(
          "events",
          "LIST",
          "comma-separated events: link.created, link.updated, link.deleted, link.broken,"
              + " link.clicked, import.finished (default: all except link.clicked)");
  private static final CommandOption DOMAINS =
      new CommandOption(
          "domains",
          "LIST",
          "only links on these domains (DEFAULT for the default domain; '' in an edit for all)");
  private static final CommandOption TAGS =
      new CommandOption(
          "tags", "LIST", "only links with one of these tags ('' in an edit for all)");
  private static final CommandOption FORMAT =
      new CommandOption(
          "format",
          "NAME",
          "json, slack, discord or teams (default: json, unless the URL is clearly a chat service's)");
  private static final CommandOption HEADER =
      new CommandOption(
          "header",
          "NAME",
          "send this secret header ('' for none); prompts for its value, or reads it from standard input");
  private static final CommandOption DISABLED =
      CommandOption.flag("disabled", "create the webhook without enabling it");
  private static final CommandOption READ_SECRET =
      CommandOption.flag(
          "read-secret", "prompt for your own signing secret, or read it from standard input");

  @Override
  public CommandInfo info() {
    return clientInfo("webhooks [ID|URL] [DELIVERY]", "Manages and tests webhooks.");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return List.of(URL, DESCRIPTION, EVENTS, DOMAINS, TAGS, FORMAT, HEADER, DISABLED, READ_SECRET);
  }

  @Override
  public Subcommands<RemoteAction> declare(Subcommands<RemoteAction> table) {
    return table
        .paragraph("This command requires an API key with the admin scope.")
        .add("[list]: lists the webhooks with their state.", this::list)
        .add(
            "add URL: creates a webhook and prints its signing secret, which is shown only once.",
            this::add)
        .accepting(
            List.of(DESCRIPTION, EVENTS, DOMAINS, TAGS, FORMAT, HEADER, DISABLED, READ_SECRET))
        .add("show|get ID: prints a webhook's settings and delivery state.", this::show)
        .add(
            "edit ID: changes the -url, -description, -events, -domains, -tags, -format or -header. A list replaces the previous one.",
            this::edit)
        .accepting(List.of(URL, DESCRIPTION, EVENTS, DOMAINS, TAGS, FORMAT, HEADER))
        .add(
            "enable ID: enables a webhook, or resumes one that is paused after a restore or an import.",
            setEnabled(true))
        .add(
            "disable ID: stops sending to a webhook. It gets no new events until it is enabled.",
            setEnabled(false))
        .add("remove|rm ID: deletes a webhook and discards its pending events.", this::remove)
        .add(
            "test ID: sends a test event and waits for the response. It exits with code 1 if the delivery fails.",
            (api, input, results) -> printAttempt(api.post(path(input) + "/test", ""), results))
        .add(
            "deliveries ID [DELIVERY]: lists the recent deliveries, or prints one with its request body.",
            this::deliveries)
        .add(
            "redeliver ID DELIVERY: sends a delivery's event again, and reports the result like test.",
            this::redeliver)
        .add(
            "rotate-secret ID: prints a new signing secret. The old one also signs requests for 24 hours.",
            this::rotateSecret);
  }

  private void list(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    results.print(api.get(PATH), reply -> WebhookReport.table(reply.list(PATH)));
  }

  private void show(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    results.print(api.get(path(input)), reply -> WebhookReport.details(reply.object()));
  }

  private void add(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    input.refuseEmpty(DOMAINS, TAGS);
    Map<String, @Nullable Object> webhook = settings(input, results);
    webhook.put("url", input.at(1));
    chooseFormat(webhook, results::note);
    webhook.put("enabled", !input.isOn(DISABLED));
    boolean hasOwnSecret = input.isOn(READ_SECRET);
    if (hasOwnSecret) {
      webhook.put("secret", results.terminal().readHidden("signing secret").strip());
    }
    HttpReply reply = api.post(PATH, webhook);
    String created = "created webhook " + JsonTree.text(reply.object(), "id");
    if (hasOwnSecret) {
      results.print(reply, _ -> List.of(created + api.locationSuffix()));
    } else {
      printSecret(reply, created + "; its signing secret will not be shown again", results);
    }
  }

  private void edit(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, @Nullable Object> change = settings(input, results);
    chooseFormat(change, results::note);
    if (change.isEmpty()) {
      throw CommandException.usageError(
          "\"goto webhooks edit\" requires -url, -description, -events, -domains, -tags, -format or -header");
    }
    results.print(
        api.patch(path(input), change, ""), reply -> WebhookReport.details(reply.object()));
  }

  private static RemoteAction setEnabled(boolean isEnabled) {
    String done = isEnabled ? "enabled webhook " : "disabled webhook ";
    return (api, input, results) ->
        results.print(
            api.patch(path(input), Map.of("enabled", isEnabled), ""),
            _ -> List.of(done + input.at(1) + api.locationSuffix()));
  }

  private void remove(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    var _ = api.delete(path(input), "");
    results.print(
        Map.of("removed", input.at(1)), "deleted webhook " + input.at(1) + api.locationSuffix());
  }

  private void redeliver(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    printAttempt(api.post(deliveryPath(input) + "/redeliver", ""), results);
  }

  private void deliveries(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    if (input.arguments().size() > 2) {
      results.print(api.get(deliveryPath(input)), reply -> ResultPrinter.fields(reply.object()));
    } else {
      results.print(
          api.get(path(input) + "/deliveries"),
          reply -> WebhookReport.deliveries(reply.list("deliveries")));
    }
  }

  private void rotateSecret(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    printSecret(
        api.post(path(input) + "/secret", ""),
        "this secret will not be shown again; the old one also signs requests for 24 hours",
        results);
  }

  /** Returns the fields that the options set. */
  private static Map<String, @Nullable Object> settings(CommandInput input, ResultPrinter results)
      throws CommandException {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (String name : List.of(URL.name(), DESCRIPTION.name(), FORMAT.name())) {
      input.last(name).ifPresent(value -> fields.put(name, value));
    }
    for (String name : List.of(EVENTS.name(), DOMAINS.name(), TAGS.name())) {
      if (input.last(name).isPresent()) {
        fields.put(name, LinkOption.items(input.all(name)));
      }
    }
    Optional<String> header = input.last(HEADER.name());
    if (header.isPresent()) {
      if (header.get().contains(":")) {
        throw CommandException.usageError(
            "-header takes only the header's name; enter its value at the prompt or on standard input");
      }
      fields.put("headerName", header.get());
      if (!header.get().isEmpty()) {
        fields.put("headerValue", results.terminal().readHidden("header value").strip());
      }
    }
    return fields;
  }

  /** Picks or suggests the format for a chat service's URL, unless the user has chosen one. */
  static void chooseFormat(Map<String, @Nullable Object> fields, Consumer<String> notes) {
    if (fields.containsKey(FORMAT.name()) || !(fields.get(URL.name()) instanceof String url)) {
      return;
    }
    CHAT_URLS.forEach((format, pattern) -> {
      if (url.matches("(?i)https://" + pattern)) {
        fields.put(FORMAT.name(), format);
        notes.accept("using -format " + format + " for this URL");
      }
    });
    if (url.matches(FLOW_URL)) {
      notes.accept("if this URL belongs to a Teams workflow, the webhook needs -format teams");
    }
  }

  private static String path(CommandInput input) throws CommandException {
    return PATH + "/" + id(input.at(1), "webhook");
  }

  private static String deliveryPath(CommandInput input) throws CommandException {
    return path(input) + "/deliveries/" + id(input.at(2), "delivery");
  }

  private static String id(String text, String kind) throws CommandException {
    if (text.isEmpty()) {
      throw CommandException.usageError("the ID of the " + kind + " must not be empty");
    }
    return ApiClient.segment(text);
  }

  private static void printSecret(HttpReply reply, String note, ResultPrinter results)
      throws CommandException {
    results.print(reply, _ -> List.of(JsonTree.text(reply.object(), "secret")));
    results.note(note);
  }

  /** Prints the result of a test or redelivery, and throws if it has failed. */
  private static void printAttempt(HttpReply reply, ResultPrinter results) throws CommandException {
    Map<String, @Nullable Object> delivery = reply.object();
    boolean succeeded = Boolean.TRUE.equals(delivery.get("succeeded"));
    String summary =
        "delivery %s %s after %s ms: %s"
            .formatted(
                JsonTree.text(delivery, "id"),
                succeeded ? "succeeded" : "failed",
                JsonTree.text(delivery, "durationMillis"),
                WebhookReport.result(delivery));
    results.print(reply, _ -> succeeded ? List.of(summary) : List.of());
    if (!succeeded) {
      String response = JsonTree.text(delivery, "response").strip();
      throw new CommandException(
          summary, response.isEmpty() ? List.of() : List.of("response: " + response));
    }
  }
}

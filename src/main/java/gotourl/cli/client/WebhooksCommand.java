package gotourl.cli.client;

import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code goto webhooks}: manages and tests the webhooks of a running server. */
public final class WebhooksCommand extends RemoteCommand {

  private static final String PATH = "webhooks";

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
          "only links on these domains (DEFAULT for the default domain; '' for all)");
  private static final CommandOption TAGS =
      new CommandOption("tags", "LIST", "only links with one of these tags ('' for all)");
  private static final CommandOption DISABLED =
      CommandOption.flag("disabled", "create the webhook without enabling it");
  private static final CommandOption READ_SECRET =
      CommandOption.flag(
          "read-secret", "prompt for your own signing secret, or read it from standard input");

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "webhooks [list|add|show|edit|enable|disable|remove|test|deliveries|redeliver|rotate-secret] [ID|URL] [DELIVERY]",
        Setting.Use.CLIENT,
        "Manages and tests webhooks.",
        "This command requires an API key with the admin scope.",
        "list (default): lists the webhooks with their state.",
        "add URL: creates a webhook and prints its signing secret, which is shown only once.",
        "show ID (or get ID): prints a webhook's settings and delivery state.",
        "edit ID: changes the -url, -description, -events, -domains or -tags. A list replaces the previous one.",
        "enable ID: enables a webhook, or resumes one that is paused after a restore or an import.",
        "disable ID: stops sending to a webhook. It gets no new events until it is enabled.",
        "remove ID (or rm ID): deletes a webhook and discards its pending events.",
        "test ID: sends a test event and waits for the response. It exits with code 1 if the delivery fails.",
        "deliveries ID [DELIVERY]: lists the recent deliveries, or prints one with its request body.",
        "redeliver ID DELIVERY: sends a delivery's event again, and reports the result like test.",
        "rotate-secret ID: prints a new signing secret. The old one also signs requests for 24 hours.",
        SERVER_HELP,
        EXIT_CODES);
  }

  @Override
  public List<CommandOption> ownOptions() {
    return List.of(URL, DESCRIPTION, EVENTS, DOMAINS, TAGS, DISABLED, READ_SECRET);
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    switch (input.isEmpty() ? "list" : input.first()) {
      case "list" -> {
        expect(input, "list");
        results.print(api.get(PATH), reply -> WebhookReport.table(reply.list(PATH)));
      }
      case "add" -> add(api, input, results);
      case "show", "get" -> {
        expect(input, input.first() + " ID");
        results.print(api.get(path(input)), reply -> WebhookReport.details(reply.object()));
      }
      case "edit" -> edit(api, input, results);
      case "enable" -> setEnabled(api, input, true, results);
      case "disable" -> setEnabled(api, input, false, results);
      case "remove", "rm" -> {
        expect(input, input.first() + " ID");
        var _ = api.delete(path(input), "");
        results.print(
            Map.of("removed", input.at(1)),
            "deleted webhook " + input.at(1) + api.locationSuffix());
      }
      case "test" -> {
        expect(input, "test ID");
        printAttempt(api.post(path(input) + "/test", ""), results);
      }
      case "deliveries" -> deliveries(api, input, results);
      case "redeliver" -> {
        expect(input, "redeliver ID DELIVERY");
        printAttempt(api.post(deliveryPath(input) + "/redeliver", ""), results);
      }
      case "rotate-secret" -> rotateSecret(api, input, results);
      default ->
          throw CommandException.usageError(
              "\"goto webhooks\" expects list, add, show, edit, enable, disable, remove, test,"
                  + " deliveries, redeliver or rotate-secret, not \""
                  + input.first()
                  + "\"");
    }
  }

  private void add(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "add URL", DESCRIPTION, EVENTS, DOMAINS, TAGS, DISABLED, READ_SECRET);
    Map<String, @Nullable Object> webhook = settings(input);
    webhook.put("url", input.at(1));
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
    expect(input, "edit ID", URL, DESCRIPTION, EVENTS, DOMAINS, TAGS);
    Map<String, @Nullable Object> change = settings(input);
    if (change.isEmpty()) {
      throw CommandException.usageError(
          "\"goto webhooks edit\" requires -url, -description, -events, -domains or -tags");
    }
    results.print(
        api.patch(path(input), change, ""), reply -> WebhookReport.details(reply.object()));
  }

  private void setEnabled(
      ApiClient api, CommandInput input, boolean isEnabled, ResultPrinter results)
      throws CommandException {
    expect(input, input.first() + " ID");
    String done = (isEnabled ? "enabled" : "disabled") + " webhook " + input.at(1);
    results.print(
        api.patch(path(input), Map.of("enabled", isEnabled), ""),
        _ -> List.of(done + api.locationSuffix()));
  }

  private void deliveries(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    if (input.arguments().size() > 2) {
      expect(input, "deliveries ID DELIVERY");
      results.print(api.get(deliveryPath(input)), reply -> ResultPrinter.fields(reply.object()));
    } else {
      expect(input, "deliveries ID");
      results.print(
          api.get(path(input) + "/deliveries"),
          reply -> WebhookReport.deliveries(reply.list("deliveries")));
    }
  }

  private void rotateSecret(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    expect(input, "rotate-secret ID");
    printSecret(
        api.post(path(input) + "/secret", ""),
        "this secret will not be shown again; the old one also signs requests for 24 hours",
        results);
  }

  /** Returns the fields that the options set. */
  private static Map<String, @Nullable Object> settings(CommandInput input) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (String name : List.of(URL.name(), DESCRIPTION.name())) {
      input.last(name).ifPresent(value -> fields.put(name, value));
    }
    for (String name : List.of(EVENTS.name(), DOMAINS.name(), TAGS.name())) {
      if (input.last(name).isPresent()) {
        fields.put(name, LinkOption.items(input.all(name)));
      }
    }
    return fields;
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
    if (!results.json()) {
      results.terminal().printError(note);
    }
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

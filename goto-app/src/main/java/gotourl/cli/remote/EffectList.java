package gotourl.cli.remote;

import gotourl.cli.client.HttpReply;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs an action whose effects the server can list, and prints them. */
public final class EffectList {

  public static final CommandOption DRY_RUN =
      CommandOption.flag("dry-run", "change nothing, and print what would stop working");

  /** Sends the action's request with a query string. */
  public interface Request {
    HttpReply send(String query) throws CommandException;
  }

  /** Performs the action, and prints its result. */
  public interface Action {
    void run() throws CommandException;
  }

  private EffectList() {}

  /** Prints the effects as the result of a dry run, or else on standard error after the action. */
  public static void run(CommandInput input, ResultPrinter results, Request request, Action action)
      throws CommandException {
    var effects = request.send("?dryRun=true").list("effects");
    List<String> lines = new ArrayList<>();
    effects.forEach(effect -> lines.add(line(effect)));
    if (!input.isOn(DRY_RUN)) {
      action.run();
      lines.forEach(results::note);
    } else if (results.json()) {
      results.print(Map.of("effects", effects), "");
    } else {
      results.terminal().printLines(lines);
      results.note(
          "dry run: nothing was changed"
              + (lines.isEmpty() ? ", and no share, API key or webhook is affected" : ""));
    }
  }

  private static String line(Map<String, @Nullable Object> effect) {
    List<String> names = new ArrayList<>();
    for (var item : JsonTree.objects(effect.get("items"))) {
      String id = JsonTree.text(item, "id");
      String name = JsonTree.text(item, "name");
      names.add(id.equals(name) ? name : "\"%s\" (ID %s)".formatted(name, id));
    }
    long unnamed = JsonTree.count(effect, "count") - names.size();
    if (unnamed > 0) {
      names.add(unnamed + " not shown");
    }
    return heading(JsonTree.text(effect, "type")) + ": " + String.join(", ", names);
  }

  private static String heading(String type) {
    return switch (type) {
      case "share-revoked" -> "shares that are permanently revoked";
      case "share-loses-domain" -> "shares that permanently lose this domain";
      case "share-stops" -> "shares that stop working";
      case "key-revoked" -> "personal API keys that are permanently revoked";
      case "key-loses-links" -> "API keys that lose access to these links";
      case "webhook-loses-events" -> "webhooks that lose the events of these links";
      case "user-loses-domain" -> "users who lose this domain";
      case "redirects-stop" -> "hosts that lose their redirects and app link files";
      case "share-handed-over" -> "shares that go to the new owner";
      case "share-stays-public" ->
          "shares that stay public until you run \"goto shares revoke ID\"";
      case "key-stays-valid" -> "API keys that this user created, which stay valid";
      case "webhook-stays-active" -> "webhooks that this user created, which stay active";
      case "key-creator-unknown" -> "API keys of an unknown creator, which stay valid";
      case "webhook-creator-unknown" -> "webhooks of an unknown creator, which stay active";
      default -> type;
    };
  }
}

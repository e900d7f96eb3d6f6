package gotourl.cli.access;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.command.CommandInput;
import gotourl.cli.output.Progress;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.EffectList;
import gotourl.cli.remote.UserLookup;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.text.Plural;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** {@code goto users handover FROM TO}: gives all links and shares of one owner to another. */
final class HandoverAction {

  private HandoverAction() {}

  static void run(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    String from = input.at(1);
    String to = input.at(2);
    Map<String, @Nullable Object> request = Map.of("from", owner(api, from), "to", owner(api, to));
    EffectList.run(
        input,
        results,
        query -> api.post("owners/handover" + query, request),
        () -> handOver(api, request, from, to, results));
  }

  private static void handOver(
      ApiClient api,
      Map<String, @Nullable Object> request,
      String from,
      String to,
      ResultPrinter results)
      throws CommandException {
    AtomicLong changed = new AtomicLong();
    long shares = 0;
    Set<String> warnings = new LinkedHashSet<>();
    try (var _ = Progress.of(results.terminal(), changed::get)) {
      Map<String, @Nullable Object> step;
      do {
        HttpReply reply = api.post("owners/handover", request);
        warnings.addAll(reply.warnings());
        step = reply.object();
        changed.addAndGet(JsonTree.count(step, "changed"));
        shares += JsonTree.count(step, "shares");
      } while (Boolean.FALSE.equals(step.get("done")));
    } catch (CommandException failure) {
      if (changed.get() > 0) {
        results
            .terminal()
            .printError(
                "handed over %s before the error; run the command again for the rest"
                    .formatted(Plural.of(changed.get(), "link")));
      }
      throw failure;
    } finally {
      warnings.forEach(results.terminal()::printError);
    }
    results.print(
        shares == 0
            ? Map.of("changed", changed.get())
            : Map.of("changed", changed.get(), "shares", shares),
        "handed over %s%s from %s to %s%s"
            .formatted(
                Plural.of(changed.get(), "link"),
                shares == 0 ? "" : " and " + Plural.of(shares, "share"),
                from,
                to,
                api.locationSuffix()));
  }

  /** Resolves a user's number, which requires the admin scope. The server resolves all else. */
  private static String owner(ApiClient api, String text) throws CommandException {
    return text.matches("[0-9]{1,10}")
        ? JsonTree.text(new UserLookup(api).get(text).json(), "id")
        : text;
  }
}

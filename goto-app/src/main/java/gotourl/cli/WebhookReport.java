package gotourl.cli;

import gotourl.cli.output.Columns;
import gotourl.cli.output.ResultPrinter;
import gotourl.json.JsonTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats webhooks and their deliveries for {@code goto webhooks}. */
final class WebhookReport {

  private WebhookReport() {}

  /** Formats a table that is never truncated, because other actions need the whole ID. */
  static List<String> table(List<Map<String, @Nullable Object>> webhooks) {
    return Columns.headed("ID", "state", "pending", "URL", "description")
        .addAll(webhooks, "id", "state", "pendingEvents", "url", "description")
        .lines();
  }

  static List<String> details(Map<String, @Nullable Object> webhook) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(webhook);
    fields.values().removeIf(value -> JsonTree.display(value).isEmpty());
    return ResultPrinter.fields(fields);
  }

  /** Formats a table that is never truncated, because a redelivery needs the whole ID. */
  static List<String> deliveries(List<Map<String, @Nullable Object>> deliveries) {
    Columns table = Columns.headed("delivery", "time", "event", "attempt", "duration", "result");
    for (Map<String, @Nullable Object> delivery : deliveries) {
      table.add(
          JsonTree.text(delivery, "id"),
          JsonTree.text(delivery, "time"),
          JsonTree.text(delivery, "type"),
          delivery.get("attempt") == null ? "manual" : JsonTree.text(delivery, "attempt"),
          JsonTree.text(delivery, "durationMillis") + " ms",
          result(delivery));
    }
    return table.lines();
  }

  /** Returns the status of a delivery's response, or the reason why there was none. */
  static String result(Map<String, @Nullable Object> delivery) {
    return delivery.get("status") == null
        ? JsonTree.text(delivery, "error")
        : "status " + JsonTree.text(delivery, "status");
  }
}

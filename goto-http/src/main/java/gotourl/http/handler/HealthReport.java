package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.http.handler.Health.Check;
import gotourl.http.handler.Health.Observed;
import gotourl.http.handler.Health.Verdict;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import gotourl.json.JsonWriter;
import gotourl.json.Timestamp;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import tools.jackson.core.JsonGenerator;

/**
 * Formats the result of {@link Health} as JSON, following draft-inadarei-api-health-check. The
 * worst check determines the overall status. If that is {@code fail}, the response is 503, so that
 * a monitor need not parse the body.
 */
final class HealthReport {

  static final String CONTENT_TYPE = "application/health+json";

  private HealthReport() {}

  static Response of(Health health) {
    List<Check> checks = health.checks();
    Verdict worst =
        checks.stream().map(Check::verdict).max(Comparator.naturalOrder()).orElse(Verdict.PASS);
    Status status =
        switch (worst) {
          case PASS, WARN -> Status.OK;
          case FAIL -> Status.SERVICE_UNAVAILABLE;
        };
    String text = json(health.version(), worst, checks);
    return Response.of(status, CONTENT_TYPE, text.getBytes(UTF_8))
        .with("Cache-Control", "no-store");
  }

  private static String json(String version, Verdict worst, List<Check> checks) {
    return JsonWriter.text(json -> {
      json.writeStartObject();
      json.writeStringProperty("status", word(worst));
      json.writeStringProperty("version", version);
      json.writeObjectPropertyStart("checks");
      for (Check check : checks) {
        json.writeArrayPropertyStart(check.name());
        write(json, check);
        json.writeEndArray();
      }
      json.writeEndObject();
      json.writeEndObject();
    })
        + "\n";
  }

  private static void write(JsonGenerator json, Check check) {
    json.writeStartObject();
    json.writeStringProperty("status", word(check.verdict()));
    Observed observed = check.observed();
    if (observed != null) {
      json.writeNumberProperty("observedValue", observed.value());
      json.writeStringProperty("observedUnit", observed.unit());
    }
    json.writeStringProperty("time", Timestamp.of(check.time()));
    if (!check.message().isEmpty()) {
      json.writeStringProperty("output", check.message());
    }
    json.writeEndObject();
  }

  private static String word(Verdict verdict) {
    return verdict.name().toLowerCase(Locale.ROOT);
  }
}

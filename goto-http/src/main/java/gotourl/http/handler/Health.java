package gotourl.http.handler;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

public interface Health {

  /** The result of a check, ordered from best to worst. */
  enum Verdict {
    PASS,
    WARN,
    FAIL
  }

  /**
   * The result of one health check.
   *
   * @param name the check's name, in the form {@code component:measurement}
   * @param message details for the operator, or an empty string
   * @param observed the measured value, if there is one
   */
  record Check(
      String name, Verdict verdict, String message, @Nullable Observed observed, Instant time) {}

  record Observed(long value, String unit) {}

  String version();

  List<Check> checks();
}

package gotourl.server;

import gotourl.api.server.ServerReport.Finding;
import gotourl.api.server.ServerReport.State;
import gotourl.http.handler.Health.Check;
import gotourl.http.handler.Health.Observed;
import gotourl.text.Plural;
import java.time.Duration;
import java.util.Locale;
import java.util.OptionalLong;

/** Turns health checks and a few metrics into sentences for the server report. */
final class HealthMessages {

  /** The fsync duration at which users notice a delay and the disk is reported as slow. */
  private static final Duration MAX_SYNC = Duration.ofMillis(200);

  private static final long MEGABYTE = 1_000_000;
  private static final long GIGABYTE = 1_000 * MEGABYTE;

  private HealthMessages() {}

  static Finding of(Check check) {
    String detail = check.message();
    return switch (check.name()) {
      case EmbeddedEngine.SAVING ->
          finding(
              "saving",
              check,
              "Saving is working normally.",
              "Redirects work, but links cannot be created or changed: " + detail + ".");
      case EmbeddedEngine.DAMAGE ->
          finding("damage", check, "No damage was found.", "Data is damaged. " + sentence(detail));
      case ClusterChecks.NODES ->
          finding("nodes", check, "All cluster nodes are responding.", sentence(detail));
      case ClusterChecks.ANSWERS ->
          finding("saving", check, "Saving to the cluster is working normally.", sentence(detail));
      case ClusterChecks.CLOCK ->
          finding("clock", check, "This server's clock agrees with the cluster.", sentence(detail));
      case ClusterChecks.DURABILITY ->
          finding("durability", check, sentence(detail), sentence(detail));
      case AuditSetup.CHECK -> finding("audit", check, "", sentence(detail));
      case WebhookSetup.CHECK ->
          finding("webhooks", check, "Webhooks are working normally.", sentence(detail));
      case ServerHealth.DISK -> disk(check);
      case CertificateReport.CHECK ->
          finding("certificates", check, "All certificates are valid.", sentence(detail));
      case ServerHealth.PROXY -> finding("proxy", check, "", sentence(detail));
      case MainHostCheck.CHECK -> finding("host", check, "", sentence(detail));
      case CopyReport.BACKUP -> backup(check);
      case CopyReport.STANDBY -> standby(check);
      case ReplicaSetup.CHECK -> {
        // The shared device has a finding of its own.
        String text = sentence(detail.replace(ReplicaSetup.BUT_SAME_DEVICE, ""));
        yield finding("replica", check, text, text);
      }
      case String other -> finding(other, check, "No problems were found.", sentence(detail));
    };
  }

  private static Finding finding(String what, Check check, String good, String bad) {
    return switch (check.verdict()) {
      case PASS -> new Finding(what, State.OK, good);
      case WARN -> new Finding(what, State.WARNING, bad);
      case FAIL -> new Finding(what, State.ERROR, bad);
    };
  }

  private static Finding disk(Check check) {
    Observed free = check.observed();
    return free == null
        ? finding("disk", check, "", sentence(check.message()))
        : finding(
            "disk",
            check,
            size(free.value()) + " of disk space is free.",
            "Only " + size(free.value()) + " of disk space is free. Saving will fail soon.");
  }

  private static Finding backup(Check check) {
    Observed age = check.observed();
    if (age == null) {
      return finding("backup", check, sentence(check.message()), sentence(check.message()));
    }
    String last = "The last backup was created " + ago(age.value());
    return finding("backup", check, last + ".", last + ". A newer one is overdue.");
  }

  private static Finding standby(Check check) {
    Observed lag = check.observed();
    String good =
        lag == null
            ? sentence(check.message())
            : "The standby was last in sync " + ago(lag.value()) + ".";
    return finding("standby", check, good, sentence(check.message()));
  }

  static Finding warning(String what, String text) {
    return new Finding(what, State.WARNING, sentence(text));
  }

  static Finding noBackup() {
    return new Finding("backup", State.WARNING, "There is no backup yet.");
  }

  /** Describes the disk's speed, given the median sync time (empty before the first sync). */
  static Finding sync(OptionalLong nanos) {
    if (nanos.isEmpty()) {
      return new Finding("sync", State.OK, "Disk speed has not been measured yet.");
    }
    Duration median = Duration.ofNanos(nanos.getAsLong());
    String text = "A save usually takes less than " + Math.max(1, median.toMillis()) + " ms.";
    return median.compareTo(MAX_SYNC) < 0
        ? new Finding("sync", State.OK, text)
        : new Finding("sync", State.WARNING, text + " The disk is slow.");
  }

  /**
   * Describes the state of click recording. {@code unsaved} is the number of clicks that could not
   * be written to disk, and {@code fullDays} is the value of {@code -click-days}.
   */
  static Finding clicks(boolean isRecorded, long unsaved, int fullDays) {
    if (!isRecorded) {
      return new Finding("clicks", State.OK, "Clicks are not recorded.");
    }
    return unsaved > 0
        ? new Finding(
            "clicks",
            State.ERROR,
            "Clicks cannot be written to disk. If the server stopped now, "
                + unsaved
                + " would be lost.")
        : new Finding(
            "clicks",
            State.OK,
            "Clicks are recorded"
                + (fullDays == 0 ? "." : ". Their details are kept for " + days(fullDays) + "."));
  }

  private static String size(long bytes) {
    if (bytes < GIGABYTE) {
      return bytes / MEGABYTE + " MB";
    }
    return bytes < 10 * GIGABYTE
        ? String.format(Locale.ROOT, "%.1f GB", (double) bytes / GIGABYTE)
        : bytes / GIGABYTE + " GB";
  }

  /** Formats an age as relative time, such as "3 hours ago". */
  private static String ago(long seconds) {
    Duration age = Duration.ofSeconds(Math.max(0, seconds));
    if (age.toMinutes() == 0) {
      return "less than a minute ago";
    }
    if (age.toHours() == 0) {
      return Plural.of(age.toMinutes(), "minute") + " ago";
    }
    return (age.toDays() < 2 ? Plural.of(age.toHours(), "hour") : days(age.toDays())) + " ago";
  }

  private static String days(long days) {
    return Plural.of(days, "day");
  }

  static String sentence(String text) {
    return text.isEmpty()
        ? ""
        : text.substring(0, 1).toUpperCase(Locale.ROOT)
            + text.substring(1)
            + (text.endsWith(".") ? "" : ".");
  }
}

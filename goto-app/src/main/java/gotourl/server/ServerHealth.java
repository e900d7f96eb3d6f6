package gotourl.server;

import gotourl.http.handler.Health;
import gotourl.journal.Journal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * The server's health checks: storage engine, disk space, certificates, backups and proxies.
 *
 * <p>A nearly full disk is a warning, because links are still served and saved. An expiring
 * certificate is also a warning. An expired certificate for the main host is a failure, because
 * browsers refuse to connect.
 */
final class ServerHealth implements Health {

  /** The disk space needed to compact one segment file while writing another. */
  static final long MIN_FREE_BYTES = 2 * Journal.Options.MAX_SEGMENT_BYTES;

  static final String DISK = "disk:free";
  static final String PROXY = "proxy:trust";
  static final String RELOAD = "files:reload";

  private final String version;
  private final Supplier<List<Check>> engine;
  private final DiskUsage disk;
  private final Supplier<CertificateReport> certificates;
  private final Supplier<CopyReport> copies;
  private final Supplier<Optional<String>> proxyWarning;

  ServerHealth(
      String version,
      Supplier<List<Check>> engine,
      DiskUsage disk,
      Supplier<CertificateReport> certificates,
      Supplier<CopyReport> copies,
      Supplier<Optional<String>> proxyWarning) {
    this.version = version;
    this.engine = engine;
    this.disk = disk;
    this.certificates = certificates;
    this.copies = copies;
    this.proxyWarning = proxyWarning;
  }

  @Override
  public String version() {
    return version;
  }

  @Override
  public List<Check> checks() {
    List<Check> checks = new ArrayList<>(engine.get());
    checks.add(freeSpace());
    certificates.get().check(Instant.now()).ifPresent(checks::add);
    checks.addAll(copies.get().checks(Instant.now()));
    proxyWarning.get().ifPresent(message -> checks.add(check(PROXY, Verdict.WARN, message)));
    return checks;
  }

  private Check freeSpace() {
    OptionalLong free = disk.freeBytes();
    if (free.isEmpty()) {
      return check(DISK, Verdict.WARN, "the free disk space cannot be determined");
    }
    boolean enough = free.getAsLong() >= MIN_FREE_BYTES;
    return new Check(
        DISK,
        enough ? Verdict.PASS : Verdict.WARN,
        enough
            ? ""
            : "less than " + MIN_FREE_BYTES + " bytes of disk space is free; saving will fail soon",
        new Observed(free.getAsLong(), "bytes"),
        Instant.now());
  }

  static Check check(String name, Verdict verdict, String message) {
    return new Check(name, verdict, message, null, Instant.now());
  }
}

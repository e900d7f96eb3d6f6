package gotourl.cli.data;

import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.io.FileOwner;
import gotourl.journal.FileMirror;
import gotourl.json.Timestamp;
import gotourl.replica.Replica;
import gotourl.replica.ReplicaInspection;
import gotourl.replica.ReplicaLocation;
import gotourl.server.DataDirectory;
import gotourl.server.ReplicaSetup;
import gotourl.store.audit.AuditBackupFiles;
import gotourl.store.clicks.ClickDisk;
import gotourl.store.clicks.ClickVerification;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.StoreBackup;
import gotourl.store.embedded.repair.BackupComparison;
import gotourl.store.embedded.repair.Repair;
import gotourl.store.embedded.repair.Verification;
import gotourl.text.Plural;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** {@code goto verify}: checks a data directory for corruption and reports every problem. */
public final class VerifyCommand implements Command {

  /** The limit on split links that are listed, because JSON output keeps them in memory. */
  private static final int MAX_SPLITS = 1_000;

  private static final CommandOption AGAINST =
      new CommandOption(
          "against", "DIR", "compare with this backup and list the links that exist only there");

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "verify [DIR]",
        Setting.Use.VERIFY,
        "Checks a data directory, and can write a repaired copy.",
        "Prints one line per finding, followed by the totals. The check is read-only and "
            + "safe to use while a server is running.",
        "DIR replaces -file. It may be a replica, such as s3://bucket/prefix, which is downloaded into the temporary directory. The command then also lists the replica's earlier states.",
        "-against DIR also lists the links that have a different destination in that backup or"
            + " exist only there.",
        "-repair DIR writes a clean copy of all readable data to DIR, which must be new "
            + "or empty, and lists what was lost. The damaged directory is not changed. Stop "
            + "its server first.",
        "Aliases and previous codes that no longer agree with their link are listed with a remedy, but do not count as damage.",
        "Exit codes: 0 intact or repaired, 1 damaged or unreadable, 2 invalid command line.");
  }

  @Override
  public List<CommandOption> options() {
    return List.of(AGAINST, BackupSource.AT, ResultPrinter.JSON);
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    Path directory =
        input.isEmpty()
            ? DataDirectory.requireLinks(configuration)
            : CommandInput.path(input.first());
    Path clean = configuration.repair();
    ResultPrinter results = ResultPrinter.of(terminal, input);
    Optional<Path> copy = input.last(AGAINST).map(Path::of);
    Optional<LocalDate> day = BackupSource.day(input);
    Optional<ReplicaLocation> replica =
        BackupSource.replica(directory, copy.isEmpty() ? day : Optional.empty());
    if (replica.isEmpty()) {
      DataDirectory.requireExisting(directory);
    }
    if (clean != null && copy.isPresent()) {
      throw CommandException.usageError("-against cannot be combined with -repair");
    }
    List<String> findings = new ArrayList<>();
    ReplicaInspection states =
        replica.isEmpty()
            ? ReplicaInspection.NONE
            : inspect(configuration, replica.get(), results, findings);
    try (BackupSource source =
            BackupSource.open(
                configuration, directory, replica.isPresent() ? day : Optional.empty(), false);
        BackupSource other =
            copy.isEmpty()
                ? null
                : BackupSource.open(
                    configuration,
                    copy.get(),
                    replica.isPresent() ? Optional.empty() : day,
                    true)) {
      source.gaps().forEach(findingSink(results, findings));
      return clean == null
          ? verify(source, other, states, results, findings)
          : repair(source.path(), clean, results, findings);
    }
  }

  /** Lists the earlier states before the download, because they are needed most if that fails. */
  private static ReplicaInspection inspect(
      Configuration configuration,
      ReplicaLocation location,
      ResultPrinter results,
      List<String> findings)
      throws CommandException {
    try (Replica replica = ReplicaSetup.open(configuration, location)) {
      ReplicaInspection states = ReplicaInspection.of(replica);
      states.damage().forEach(findingSink(results, findings));
      if (!results.json()) {
        results
            .terminal()
            .println(
                location
                    + ": "
                    + (states.days().isEmpty()
                        ? "no earlier states"
                        : "earlier states for -at: " + String.join(", ", states.days())));
      }
      return states;
    } catch (IOException e) {
      throw ReplicaSetup.failure(location, e);
    }
  }

  /** Returns a consumer that prints each finding immediately, or collects it for JSON output. */
  private static Consumer<String> findingSink(ResultPrinter results, List<String> findings) {
    return results.json() ? findings::add : results.terminal()::println;
  }

  private static int repair(
      Path directory, Path clean, ResultPrinter results, List<String> findings)
      throws CommandException {
    try {
      Repair done = Repair.repair(directory, clean, findingSink(results, findings));
      int clickFiles = repairClicks(directory, clean, findingSink(results, findings));
      copyAuditLog(directory, clean);
      Map<String, Object> result = new LinkedHashMap<>();
      result.put("directory", directory.toString());
      result.put("copy", clean.toString());
      result.put("links", done.links());
      result.put("damages", done.damages());
      result.put("leftOut", done.skipped());
      result.put("unreadable", done.unreadable());
      result.put("disabled", done.disabled());
      result.put("clickFilesLeftOut", clickFiles);
      result.put("findings", findings);
      results.print(
          result,
          String.format(
              "%s: a clean copy of %s with %s; %s, %s cannot be read%s, %s left out",
              clean,
              directory,
              Plural.of(done.links(), "link"),
              Plural.of(done.damages(), "error"),
              Plural.of(done.unreadable(), "link"),
              done.disabled() == 0 ? "" : " (%d in the copy, disabled)".formatted(done.disabled()),
              Plural.of(done.skipped(), "link")));
      return ExitCode.DONE;
    } catch (OpenException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    }
  }

  private static void copyAuditLog(Path directory, Path clean) throws CommandException {
    try (FileMirror mirror = ClickDisk.mirrorInto(clean)) {
      var _ = mirror.update(new AuditBackupFiles(directory));
    } catch (IOException e) {
      throw new CommandException(
          clean
              + " contains all links and clicks, but copying the audit log failed: "
              + e.getMessage(),
          e);
    }
  }

  private static int repairClicks(Path directory, Path clean, Consumer<String> findings)
      throws CommandException {
    try {
      return ClickVerification.repair(directory, clean, findings);
    } catch (IOException e) {
      throw new CommandException(
          clean + " contains all links, but copying the clicks failed: " + e.getMessage(), e);
    }
  }

  private static BackupComparison compare(
      Path directory, BackupSource copy, ResultPrinter results, List<String> findings)
      throws CommandException {
    DataDirectory.requireExisting(copy.path());
    copy.gaps().forEach(findingSink(results, findings));
    try {
      return BackupComparison.compare(directory, copy.path(), findingSink(results, findings));
    } catch (IOException e) {
      throw new CommandException("cannot compare with " + copy + ": " + e.getMessage(), e);
    }
  }

  private static int verify(
      BackupSource source,
      @Nullable BackupSource copy,
      ReplicaInspection states,
      ResultPrinter results,
      List<String> findings)
      throws CommandException {
    Path directory = source.path();
    String copied = StoreBackup.journalTimeOf(directory).map(Timestamp::of).orElse("");
    try {
      Consumer<String> sink = findingSink(results, findings);
      AtomicLong splits = new AtomicLong();
      Verification found =
          Verification.verify(
              directory,
              sink,
              split -> {
                if (splits.incrementAndGet() <= MAX_SPLITS) {
                  sink.accept("split link: " + split);
                }
              });
      ClickVerification clicks = ClickVerification.verify(directory, sink);
      int damages =
          found.damages() + clicks.damagedFiles() + states.damage().size() + source.gaps().size();
      BackupComparison compared = copy == null ? null : compare(directory, copy, results, findings);
      Map<String, Object> result = new LinkedHashMap<>();
      result.put("directory", source.toString());
      result.put("sound", damages == 0);
      result.put("links", found.links());
      result.put("frames", found.frames());
      result.put("bytes", found.bytes());
      result.put("unreadable", found.unreadable());
      if (!copied.isEmpty()) {
        result.put("time", copied);
      }
      result.put("damages", damages);
      if (splits.get() > 0) {
        result.put("splitCodes", splits.get());
      }
      result.put("clicks", clicks.clicks());
      if (!states.days().isEmpty()) {
        result.put("states", states.days());
      }
      if (compared != null) {
        result.put("lost", compared.lost());
        result.put("elsewhere", compared.differing());
      }
      result.put("findings", findings);
      if (clicks.clicks() > 0 && !results.json()) {
        results.terminal().println(source + ": " + Plural.of(clicks.clicks(), "click"));
      }
      results.print(
          result,
          String.format(
              "%s: %s%s; %s in %s, %d bytes%s",
              source,
              (damages == 0 ? "sound" : Plural.of(damages, "error"))
                  + (splits.get() == 0
                      ? ""
                      : ", " + Plural.of(splits.get(), "code") + " of split links")
                  + (found.unreadable() == 0
                      ? ""
                      : ", " + Plural.of(found.unreadable(), "link") + " cannot be read"),
              compared == null
                  ? ""
                  : "; compared with %s: %s lost, %d with a different destination"
                      .formatted(copy, Plural.of(compared.lost(), "link"), compared.differing()),
              results.links(found.links()),
              Plural.of(found.frames(), "frame"),
              found.bytes(),
              copied.isEmpty() ? "" : "; backup as of " + copied));
      return damages == 0 ? ExitCode.DONE : ExitCode.FAILED;
    } catch (AccessDeniedException e) {
      throw new CommandException(
          "cannot check " + directory + ": " + FileOwner.explainDenial(directory, e), e);
    } catch (IOException e) {
      throw new CommandException("cannot check " + directory + ": " + e.getMessage(), e);
    }
  }
}

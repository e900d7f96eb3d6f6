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
import gotourl.json.Timestamp;
import gotourl.replica.ReplicaLocation;
import gotourl.server.AuditSetup;
import gotourl.server.CopyStatus;
import gotourl.server.CopyStatusFiles;
import gotourl.server.DataDirectory;
import gotourl.server.ShutdownHook;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.StoreBackup;
import gotourl.store.embedded.StoreStandby;
import gotourl.text.Plural;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code goto backup DIR}: copies the data directory, once or continuously. */
public final class BackupCommand implements Command {

  private static final CommandOption STALE_AFTER =
      new CommandOption(
          "stale-after",
          "HOURS",
          "report a health warning if the backup in DIR is older than this, from 1 to "
              + "9999 hours (default: never)");

  private static final Pattern HOURS = Pattern.compile("[1-9][0-9]{0,3}");

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "backup DIR",
        Setting.Use.BACKUP,
        "Backs up a data directory, even while its server runs.",
        "DIR must be new, empty, or an earlier backup of the same directory, in which "
            + "case only new data is copied. On the same file system, immutable files are "
            + "hard-linked. A server can run directly on the backup.",
        "With a replica as -file, such as s3://bucket/prefix, the command downloads it. With a replica as DIR, it updates that replica once.",
        "With -follow, the command runs until SIGTERM or SIGINT and keeps DIR at most a "
            + "second behind. It prints errors to standard error and retries.",
        "Exit codes: 0 success, 1 failure, 2 invalid command line.");
  }

  @Override
  public List<CommandOption> options() {
    return List.of(STALE_AFTER, BackupSource.AT, ResultPrinter.JSON);
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    Path source = DataDirectory.requireLinks(configuration);
    Path target = CommandInput.path(input.first());
    Optional<LocalDate> day = BackupSource.day(input);
    boolean downloads = BackupSource.replica(source, day).isPresent();
    Optional<ReplicaLocation> replica = ReplicaLocation.ifReplica(target);
    if (downloads && replica.isPresent()) {
      throw CommandException.usageError(
          "one replica cannot be copied to another; download it into a directory first");
    }
    if (configuration.follow() && (downloads || replica.isPresent())) {
      throw CommandException.usageError(
          "-follow does not work with a replica; start the server with -replica instead");
    }
    ResultPrinter results = ResultPrinter.of(terminal, input);
    try {
      if (configuration.follow()) {
        return follow(source, target);
      }
      Duration staleAfter = staleAfter(input);
      if (downloads) {
        return print(
            source, target, ReplicaBackup.download(configuration, source, day, target), results);
      }
      StoreBackup made =
          replica.isPresent()
              ? ReplicaBackup.upload(configuration, source, replica.get())
              : once(source, target);
      new CopyStatusFiles(source, terminal::printError)
          .write(
              CopyStatus.ofBackup(
                  target.startsWith(ReplicaLocation.SCHEME)
                      ? target
                      : target.toAbsolutePath().normalize(),
                  made.time(),
                  staleAfter == null ? null : made.time().plus(staleAfter)));
      return print(source, target, made, results);
    } catch (OpenException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Returns the age at which the backup becomes stale, or {@code null} if there is no limit. */
  private static @Nullable Duration staleAfter(CommandInput input) throws CommandException {
    String hours = input.last(STALE_AFTER).orElse("");
    if (hours.isEmpty()) {
      return null;
    }
    if (!HOURS.matcher(hours).matches()) {
      throw CommandException.usageError(
          "-" + STALE_AFTER.name() + ": \"" + hours + "\" is not a number from 1 to 9999");
    }
    return Duration.ofHours(Integer.parseInt(hours));
  }

  private static StoreBackup once(Path source, Path target) throws OpenException {
    AuditSetup.recordBackup(source, target);
    return StoreBackup.create(source, target, bytes -> true);
  }

  private static int print(Path from, Path to, StoreBackup made, ResultPrinter results) {
    String source = BackupSource.name(from);
    String target = BackupSource.name(to);
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("directory", source);
    result.put("copy", target);
    result.put("segments", made.segments());
    result.put("bytes", made.bytes());
    result.put("time", Timestamp.of(made.time()));
    results.print(
        result,
        String.format(
            "%s: backup of %s as of %s; %s, %d bytes copied",
            target,
            source,
            Timestamp.of(made.time()),
            Plural.of(made.segments(), "new segment"),
            made.bytes()));
    return ExitCode.DONE;
  }

  private static int follow(Path source, Path target) throws OpenException, CommandException {
    StandbyFollower follower = new StandbyFollower(source, target);
    AuditSetup.recordBackup(source, target);
    StoreStandby standby = StoreStandby.open(source, target, follower);
    ShutdownHook stop =
        ShutdownHook.onSignal(() -> {
          standby.close();
          standby.reached().ifPresent(follower::stopped);
        });
    try {
      standby.follow();
    } catch (OpenException e) {
      if (stop.tryRemove()) {
        throw e;
      }
      follower.failing(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      var _ = stop.tryRemove(); // The hook would replace the exit code with 0.
      throw e;
    }
    // follow() returns normally only during a shutdown, so the process is about to exit.
    return stop.await();
  }
}

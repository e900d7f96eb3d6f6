package gotourl.cli;

import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ControllingTerminal;
import gotourl.console.Terminal;
import gotourl.http.InheritedSockets;
import gotourl.http.Listener;
import gotourl.http.SystemdNotifier;
import gotourl.server.CopyStatus;
import gotourl.server.CopyStatusFiles;
import gotourl.server.DataDirectory;
import gotourl.server.ReloadOnSignal;
import gotourl.server.RunningServer;
import gotourl.server.ServerAssembly;
import gotourl.server.Watchdog;
import gotourl.text.Shell;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code goto} and {@code goto serve}: runs the server. */
final class ServeCommand implements Command {

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "serve",
        Setting.Use.SERVE,
        "Runs the server. This is the default command.",
        "Prints \"Server listening at HOST\" once it accepts connections; the log goes to standard"
            + " error. Each flag can also be set as an environment variable (-save-queue as"
            + " GOTO_SAVE_QUEUE) or in the -config file; a flag overrides the environment, and"
            + " the environment overrides the file.",
        "In a terminal it also prints a sign-in link for the dashboard. Run \"goto "
            + "signin\" to get a new one.",
        "Exit codes: 0 stopped by SIGTERM or SIGINT, 1 could not start, or stopped with an"
            + " incomplete replica, 2 invalid command"
            + " line, 3 out of memory or internal error (restart the server).");
  }

  /** Returns the logger. A static field would be initialized before logging is configured. */
  private static Logger log() {
    return System.getLogger("gotourl.cli");
  }

  private static String line(Listener listener) {
    return switch (listener.kind()) {
      case PLAIN -> "listening on " + listener.text();
      case TLS -> "listening for TLS on " + listener.text();
      case TO_HTTPS -> "redirecting to HTTPS on " + listener.text();
    };
  }

  /**
   * Checks that the ports are free, so that a failed start creates no data directory or admin
   * secret. It does not listen, because a client that waits for the port would connect too early.
   */
  static void requireFree(List<Listener> listeners, InheritedSockets inherited)
      throws CommandException {
    for (Listener listener : listeners) {
      if (listener.address() instanceof InetSocketAddress address) {
        try (Socket socket = new Socket()) {
          socket.setReuseAddress(true); // Ignores connections in TIME_WAIT.
          if (!inherited.contains(address)) {
            socket.bind(address);
          }
        } catch (IOException e) {
          throw new CommandException(
              "cannot listen on " + listener.text() + ": " + e.getMessage(), e);
        }
      }
    }
  }

  private static List<Listener> allListeners(Configuration configuration) {
    List<Listener> all = new ArrayList<>(configuration.http().listeners());
    Listener challenges = configuration.certificates().listener();
    if (challenges != null) {
      all.add(challenges);
    }
    InetSocketAddress admin = configuration.monitoring().admin();
    if (admin != null) {
      all.add(new Listener(Listener.Kind.PLAIN, admin));
    }
    return all;
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    return start(configuration, terminal).run();
  }

  /**
   * Starts the server and announces it. Nothing here may keep an assembly alive after a restart.
   */
  private static RunningServer start(Configuration configuration, Terminal terminal)
      throws CommandException {
    List<String> hints =
        configuration.cluster().isPresent()
            ? List.of()
            : DataDirectory.hints(Path.of(""), configuration.store().directory());
    SystemdNotifier supervisor = SystemdNotifier.at(System.getenv("NOTIFY_SOCKET"));
    Watchdog.start();
    ReloadOnSignal hangup = ReloadOnSignal.install(supervisor);
    supervisor.status("opening " + configuration.store().directory());
    RunningServer server;
    try (InheritedSockets sockets = InheritedSockets.of(System.getenv())) {
      sockets.requireServedBy(allListeners(configuration));
      if (Files.notExists(configuration.store().directory())) {
        requireFree(configuration.http().listeners(), sockets);
      }
      server = new RunningServer(configuration, sockets, terminal, supervisor, hangup);
    } catch (IOException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    }
    ServerAssembly wiring = server.assembly();
    hints.forEach(hint -> log().log(Level.WARNING, hint));
    if (configuration.http().isOpenWithoutLimit()) {
      log()
          .log(
              Level.WARNING,
              "with -add open, anyone can create any number of links; set a limit per client, "
                  + "such as -add-limit 10/h");
    }
    Path data = configuration.store().directory();
    new CopyStatusFiles(data, line -> {})
        .all().stream()
            .filter(CopyStatus::hasTakenOver)
            .forEach(note -> log().log(Level.WARNING, note.takeover()));
    wiring.listeners().forEach(listener -> log().log(Level.INFO, line(listener)));
    Listener admin = wiring.admin();
    if (admin != null) {
      log().log(Level.INFO, "metrics and health are served on " + admin.text());
    }
    boolean isInTerminal = ControllingTerminal.showsErrors();
    if (!isInTerminal && !configuration.isRedirectOnly()) {
      log()
          .log(
              Level.INFO,
              "the dashboard is at %s/-/; run \"goto signin -file %s\" to get a sign-in link"
                  .formatted(
                      configuration.base().url(),
                      Shell.argument(data.toAbsolutePath().toString())));
    }
    terminal.println("Server listening at " + configuration.host());
    if (isInTerminal) {
      wiring
          .signInLink(configuration.base())
          .ifPresent(link ->
              terminal.printError(
                  "Open " + link + " to manage links (single use, valid for ten minutes)"));
    }
    return server;
  }
}

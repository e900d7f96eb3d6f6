package gotourl.server;

import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.http.InheritedSockets;
import gotourl.http.Listener;
import gotourl.http.SystemdNotifier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The life cycle of a server process. It assembles the server again if its storage engine asks for
 * that. A signal that arrives meanwhile waits, and applies to the new assembly.
 */
public final class RunningServer {

  private static final Logger LOG = System.getLogger("gotourl.cli");

  private final Configuration configuration;
  private final Terminal terminal;
  private final SystemdNotifier supervisor;
  private final ReloadOnSignal hangup;
  private final ShutdownHook hook;

  /** It is null during a restart, so that the heap never has to hold two servers. */
  private @Nullable ServerAssembly assembly;

  private @Nullable ServerFile file;
  private boolean isStopped;

  /** Starts the server, and returns once it accepts connections. */
  public RunningServer(
      Configuration configuration,
      InheritedSockets sockets,
      Terminal terminal,
      SystemdNotifier supervisor,
      ReloadOnSignal hangup)
      throws CommandException {
    this.configuration = configuration;
    this.terminal = terminal;
    this.supervisor = supervisor;
    this.hangup = hangup;
    assemble(sockets);
    hook = ShutdownHook.onSignal(this::stop);
  }

  public synchronized ServerAssembly assembly() {
    return Objects.requireNonNull(assembly, "the restart has failed");
  }

  /**
   * Reports that the server is ready, and blocks until the process ends.
   *
   * @throws CommandException if a restart fails
   */
  public int run() throws CommandException {
    supervisor.ready();
    hangup.started(() -> assembly().reloadable());
    try {
      do {
        assembly().engine().restartRequest().get();
      } while (tryRestart());
      return hook.await();
    } catch (UncheckedIOException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    } catch (IOException
        | InterruptedException
        | ExecutionException
        | RuntimeException
        | LinkageError e) {
      throw new CommandException("cannot restart the server: " + e, e);
    } finally {
      var _ = hook.tryRemove(); // The hook would replace the exit code.
    }
  }

  /** Returns false if the server has been stopped. */
  private synchronized boolean tryRestart() throws CommandException, IOException {
    if (isStopped) {
      return false;
    }
    LOG.log(Level.INFO, "restarting to continue from the replica");
    try (InheritedSockets sockets = assembly().keepSockets()) {
      try {
        close();
      } finally {
        assembly = null;
      }
      assemble(sockets);
    }
    LOG.log(Level.INFO, "restarted");
    return true;
  }

  private synchronized void stop() throws CommandException {
    isStopped = true;
    supervisor.stopping();
    close();
    if (assembly().engine().isReplicaIncomplete()) {
      throw new CommandException(
          "stopped before the replica was known to be complete; keep the data directory, and start the server again to finish the upload");
    }
  }

  private void assemble(InheritedSockets sockets) throws CommandException {
    assembly = ServerAssembly.start(configuration, sockets, terminal);
    file = announce(configuration, assembly.listeners());
  }

  private void close() {
    withdraw(file);
    assembly().close();
  }

  /**
   * Writes the file that tells local commands how to reach the server. Returns {@code null} if no
   * listener is suitable or the write fails.
   */
  private static @Nullable ServerFile announce(
      Configuration configuration, List<Listener> listeners) {
    Optional<ServerEndpoint> endpoint =
        ServerEndpoint.ofThisMachine(listeners, configuration.base());
    try {
      return endpoint.isEmpty()
          ? null
          : ServerFile.write(
              configuration.store().directory(), endpoint.get(), configuration.base());
    } catch (IOException e) {
      LOG.log(
          Level.WARNING,
          "local commands will need the -server flag to find this server: " + e.getMessage());
      return null;
    }
  }

  /**
   * Deletes the server file. If the deletion fails, other commands ignore the leftover file because
   * it is no longer locked.
   */
  private static void withdraw(@Nullable ServerFile file) {
    if (file != null) {
      try {
        file.close();
      } catch (IOException e) {
        LOG.log(Level.WARNING, ServerFile.NAME + " cannot be deleted: " + e.getMessage());
      }
    }
  }
}

package gotourl.server;

import gotourl.console.ControllingTerminal;
import gotourl.console.ExitCode;
import gotourl.http.SystemdNotifier;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Handles SIGHUP by reloading all reloadable components and notifying the service manager. If the
 * server runs in a terminal, has no service manager and has nothing to reload, SIGHUP means that
 * the terminal was closed, so the server stops. A signal that arrives during startup is handled
 * once startup is complete.
 */
public final class ReloadOnSignal {

  private static final Logger LOG = System.getLogger("gotourl.cli");

  private static final String SIGNAL = "HUP";

  /**
   * A reloadable component. {@code name} appears in the log, and {@code reload} logs its own
   * result.
   */
  record Part(String name, Runnable reload) {}

  private final CompletableFuture<Supplier<List<Part>>> reloadable = new CompletableFuture<>();
  private final SystemdNotifier supervisor;
  private final ReloadRequest request = ReloadRequest.in(System.getenv("RUNTIME_DIRECTORY"));

  /**
   * Whether the server runs in a terminal. This is checked at startup, because a terminal can no
   * longer be detected once it has been closed.
   */
  private final boolean hasTerminal = ControllingTerminal.isPresent();

  private ReloadOnSignal(SystemdNotifier supervisor) {
    this.supervisor = supervisor;
  }

  /** Installs the signal handler. Signals are deferred until {@link #started} is called. */
  public static ReloadOnSignal install(SystemdNotifier supervisor) {
    ReloadOnSignal handler = new ReloadOnSignal(supervisor);
    try {
      registerHandler(handler::handle);
    } catch (ReflectiveOperationException unsupported) {
      // Windows has no SIGHUP, and -Xrs disables signal handling.
      LOG.log(
          Level.INFO,
          "SIGHUP is not supported in this environment; changed files are still detected");
    }
    return handler;
  }

  /** Signals that startup is complete, and sets the components to reload. */
  void started(Supplier<List<Part>> parts) {
    reloadable.complete(parts);
  }

  private void handle() {
    List<Part> parts = reloadable.join().get();
    if (parts.isEmpty() && !supervisor.isEnabled() && hasTerminal) {
      System.exit(ExitCode.DONE);
    }
    reload(parts, supervisor, request);
  }

  /** Reloads all components. It is synchronized because each signal is handled on a new thread. */
  static synchronized void reload(
      List<Part> parts, SystemdNotifier supervisor, ReloadRequest request) {
    boolean isAwaited = request.isPending();
    supervisor.reloading();
    parts.forEach(ReloadOnSignal::reload);
    LOG.log(Level.INFO, "SIGHUP: " + summary(parts));
    supervisor.ready();
    if (isAwaited) {
      request.complete();
    }
  }

  /**
   * Calls {@code sun.misc.Signal.handle}, the only way to handle signals in Java. It uses
   * reflection because the compiler's warning about that class cannot be suppressed.
   */
  private static void registerHandler(Runnable action) throws ReflectiveOperationException {
    Class<?> signal = Class.forName("sun.misc.Signal");
    Class<?> handler = Class.forName("sun.misc.SignalHandler");
    Object signalHandler =
        Proxy.newProxyInstance(
            ReloadOnSignal.class.getClassLoader(),
            new Class<?>[] {handler},
            (proxy, method, arguments) -> {
              if (method.getName().equals("handle")) {
                action.run();
              }
              return null;
            });
    var _ =
        signal
            .getMethod("handle", signal, handler)
            .invoke(null, signal.getConstructor(String.class).newInstance(SIGNAL), signalHandler);
  }

  private static String summary(List<Part> parts) {
    return parts.isEmpty()
        ? "there is nothing to reload"
        : "reloaded " + parts.stream().map(Part::name).collect(Collectors.joining(", "));
  }

  private static void reload(Part part) {
    try {
      part.reload().run();
    } catch (RuntimeException e) {
      LOG.log(Level.ERROR, "reloading " + part.name() + " failed", e);
    }
  }
}

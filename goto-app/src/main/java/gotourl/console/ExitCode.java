package gotourl.console;

/** The exit codes of all commands; scripts rely on them. */
public final class ExitCode {

  public static final int DONE = 0;
  public static final int FAILED = 1;

  /** The command line or a setting is invalid; nothing was done. */
  public static final int USAGE_ERROR = 2;

  /** The server is unreachable or busy, so a retry may succeed. */
  public static final int TEMPORARY_FAILURE = 3;

  private ExitCode() {}
}

package gotourl.console;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Thrown when a command fails. The message is one line for the user. */
public final class CommandException extends Exception {

  private final int exitCode;
  private final transient List<String> details;

  private final int httpStatus;

  private CommandException(
      int exitCode,
      String message,
      List<String> details,
      @Nullable Throwable cause,
      int httpStatus) {
    super(message, cause);
    this.exitCode = exitCode;
    this.details = List.copyOf(details);
    this.httpStatus = httpStatus;
  }

  public CommandException(String message) {
    this(ExitCode.FAILED, message, List.of(), null, 0);
  }

  public CommandException(String message, Throwable cause) {
    this(ExitCode.FAILED, message, List.of(), cause, 0);
  }

  public CommandException(String message, List<String> details) {
    this(ExitCode.FAILED, message, details, null, 0);
  }

  /** Creates an exception for an invalid command line (exit code 2). */
  public static CommandException usageError(String message) {
    return new CommandException(ExitCode.USAGE_ERROR, message, List.of(), null, 0);
  }

  /** Creates an exception for a temporary failure that is worth retrying (exit code 3). */
  public static CommandException temporary(String message) {
    return new CommandException(ExitCode.TEMPORARY_FAILURE, message, List.of(), null, 0);
  }

  public static CommandException temporary(String message, Throwable cause) {
    return new CommandException(ExitCode.TEMPORARY_FAILURE, message, List.of(), cause, 0);
  }

  public CommandException withHttpStatus(int status) {
    return new CommandException(
        exitCode, String.valueOf(getMessage()), details, getCause(), status);
  }

  /** Returns a copy with advice appended to the message. */
  public CommandException withAdvice(String advice) {
    String message = String.valueOf(getMessage()).replaceFirst("\\.$", "");
    return new CommandException(exitCode, message + ". " + advice, details, getCause(), httpStatus);
  }

  public int exitCode() {
    return exitCode;
  }

  /** Returns the HTTP status that caused the failure, or 0 if there is none. */
  public int httpStatus() {
    return httpStatus;
  }

  public List<String> details() {
    return details;
  }
}

package gotourl.store.embedded;

import gotourl.io.FileOwner;
import gotourl.journal.DirectoryLock;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Thrown if a store cannot be opened; the message is one line for the operator. */
public final class OpenException extends Exception {
  public OpenException(String message) {
    super(message);
  }

  public OpenException(String message, Throwable cause) {
    super(message, cause);
  }

  public static OpenException of(Path directory, IOException failure) {
    String message =
        switch (failure) {
          case DirectoryLock.HeldException held ->
              directory + " is in use by process " + held.pid();
          case AccessDeniedException denied ->
              "cannot write to " + directory + ": " + FileOwner.explainDenial(directory, denied);
          case FileSystemException system ->
              "cannot use "
                  + directory
                  + ": "
                  + (system.getReason() == null
                      ? system.getClass().getSimpleName()
                      : system.getReason());
          case IOException other -> "cannot open " + directory + ": " + other.getMessage();
        };
    return new OpenException(message, failure);
  }
}

package gotourl.store.cassandra.session;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import com.datastax.oss.driver.api.core.servererrors.OverloadedException;
import com.datastax.oss.driver.api.core.servererrors.QueryConsistencyException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.datastax.oss.driver.api.core.servererrors.ReadFailureException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import com.datastax.oss.driver.api.core.servererrors.WriteFailureException;
import gotourl.concurrent.Causes;
import java.security.cert.CertificateException;
import java.util.List;

/** Classifies the driver's exceptions and describes them in words that an operator can use. */
final class DriverFailures {

  private DriverFailures() {}

  static boolean isWrongPassword(DriverException failure) {
    return causes(failure).stream()
        .anyMatch(cause -> cause instanceof AuthenticationException && !lacksRoles(cause));
  }

  static boolean isUntrustedCertificate(DriverException failure) {
    return causes(failure).stream()
        .anyMatch(cause -> Causes.find(cause, CertificateException.class).isPresent());
  }

  /** Returns whether the statement itself is at fault, so that a retry cannot succeed. */
  static boolean isInvalidQuery(DriverException failure) {
    return failure instanceof QueryValidationException && !lacksRoles(failure);
  }

  /**
   * Returns whether a node could not read the user's role or permissions because too few nodes are
   * up. Only the message distinguishes this from a wrong password or a missing permission.
   */
  private static boolean lacksRoles(Throwable failure) {
    return String.valueOf(failure.getMessage()).contains("Unable to perform auth");
  }

  static String reason(DriverException failure) {
    for (Throwable cause : causes(failure)) {
      if (cause instanceof UnavailableException || lacksRoles(cause)) {
        return "too few nodes are available";
      }
      if (cause instanceof ReadFailureException || cause instanceof WriteFailureException) {
        return "a node has failed the request, and its log has the reason";
      }
      if (cause instanceof QueryConsistencyException) {
        return "too few nodes responded in time";
      }
      if (cause instanceof OverloadedException) {
        return "the nodes are overloaded";
      }
    }
    return switch (failure) {
      case AllNodesFailedException _ -> "no node is reachable";
      case DriverTimeoutException _ -> "a request timed out";
      default -> "a request failed (" + failure.getClass().getSimpleName() + ")";
    };
  }

  private static List<Throwable> causes(DriverException failure) {
    return failure instanceof AllNodesFailedException all
        ? all.getAllErrors().values().stream().flatMap(List::stream).toList()
        : List.of(failure);
  }
}

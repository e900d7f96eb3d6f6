package gotourl.visitor;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** Provides the secret daily salt from which visitor IDs are derived. */
public interface SaltSource {

  int BYTES = 16;

  /**
   * Returns today's salt without waiting for the network, or {@code null} if it is not available
   * yet.
   */
  byte @Nullable [] of(LocalDate today);
}

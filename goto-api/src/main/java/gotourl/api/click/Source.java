package gotourl.api.click;

import gotourl.api.message.ApiException;
import gotourl.click.Aggregates;
import gotourl.click.ClickFilter.Links;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The clicks that a report counts.
 *
 * @param estimate null if they are exactly the selected ones
 * @param isTotalsOnly whether a share must show no values but its public links
 */
record Source(Links links, @Nullable Estimate estimate, boolean isTotalsOnly) {

  /** Tries to get a source, and returns empty if that does not apply or exceeds a limit. */
  interface Attempt {
    Optional<Source> run() throws ApiException;
  }

  static Source exact(Links links) {
    return new Source(links, null, false);
  }

  static Source estimated(Links links, Estimate estimate) {
    return new Source(links, estimate, false);
  }

  static Source aggregated(Links links) {
    return estimated(links, Estimate.AGGREGATES);
  }

  static Source totalsOf(Aggregates aggregates) {
    return new Source(aggregates, Estimate.AGGREGATES, true);
  }

  static Optional<Source> firstOf(Attempt... attempts) throws ApiException {
    for (Attempt attempt : attempts) {
      Optional<Source> source = attempt.run();
      if (source.isPresent()) {
        return source;
      }
    }
    return Optional.empty();
  }
}

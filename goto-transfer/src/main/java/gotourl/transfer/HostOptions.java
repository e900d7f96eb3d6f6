package gotourl.transfer;

import java.util.Optional;

/**
 * What an import does with the hosts of the short URLs in its source.
 *
 * @param usesDefaultLinks whether the domains that the import creates serve the default domain's
 *     links; empty to let the source decide
 */
public record HostOptions(Mode mode, Optional<Boolean> usesDefaultLinks) {

  public static final HostOptions DEFAULT = new HostOptions(Mode.UNSPECIFIED, Optional.empty());

  public enum Mode {
    /** Like {@link #MATCH}, unless the user chooses a domain or the source lists its own. */
    UNSPECIFIED,
    /** A row goes into the domain that serves its host, if there is one. */
    MATCH,
    /** Like {@link #MATCH}, but missing domains are created unless they belong to a provider. */
    ADD
  }
}

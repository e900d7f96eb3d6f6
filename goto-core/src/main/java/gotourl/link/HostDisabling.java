package gotourl.link;

import java.util.Optional;

/** The outcome of disabling the links to a host. It is a failure only if no link was changed. */
public sealed interface HostDisabling
    permits HostDisabling.Disabled, LinkStore.Unlisted, LinkStore.Unsaved {

  /** The number of links that this call disabled, and where to continue (empty when finished). */
  record Disabled(long count, Optional<Cursor> next) implements HostDisabling {}
}

package gotourl.transfer.model;

/** Selects the domain in which imported links are created. */
public sealed interface DomainChoice {

  /**
   * Lets the import format decide. If the source lists a server's domains, links keep their
   * domains. Otherwise, each link goes into the existing domain of its host, or else into the
   * default domain.
   *
   * @param fallback in that case, the domain of the rows without a usable host
   */
  record Default(String fallback) implements DomainChoice {}

  /** Uses the domains from the source, and creates the missing ones. */
  record Own() implements DomainChoice {}

  /**
   * Uses one domain for all links.
   *
   * @param name a {@link gotourl.link.domain.DomainName}, or {@link
   *     gotourl.link.code.DomainKey#DEFAULT_NAME}
   * @param fallback replaces it for the rows without a usable host
   */
  record Named(String name, String fallback) implements DomainChoice {
    public Named(String name) {
      this(name, name);
    }
  }
}

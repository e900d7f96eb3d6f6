package gotourl.transfer.row;

import gotourl.link.code.DomainKey;
import gotourl.link.domain.AppLinkFile;
import gotourl.link.domain.DomainOptions;
import java.util.Map;

/**
 * A domain as an import source describes it. Its fallback targets have not been validated yet, and
 * are empty if they are not set.
 *
 * @param name the host name, or {@link DomainKey#DEFAULT_NAME}
 * @param foldsCase whether codes are case-insensitive
 * @param base the target for requests without a code
 * @param unknown the target for unknown codes
 * @param expired the target for inactive links
 * @param expiredIsGone whether requests for inactive links get status 410 (Gone)
 */
public record SourceDomain(
    String name,
    boolean foldsCase,
    String base,
    String unknown,
    String expired,
    boolean expiredIsGone,
    Options options) {

  /**
   * The source's form of {@link DomainOptions}, which has not been validated.
   *
   * @param unknownTemplate the template for unknown paths, or an empty string
   */
  public record Options(
      String unknownTemplate,
      boolean ignoresSeparators,
      boolean isPrivate,
      Map<AppLinkFile, String> files) {

    public static final Options NONE = new Options("", false, false, Map.of());
  }

  public SourceDomain(
      String name,
      boolean foldsCase,
      String base,
      String unknown,
      String expired,
      boolean expiredIsGone) {
    this(name, foldsCase, base, unknown, expired, expiredIsGone, Options.NONE);
  }
}

package gotourl.support;

import gotourl.link.domain.AppLinkFile;
import gotourl.link.domain.DomainOptions;
import gotourl.link.url.UrlTemplate;
import java.util.Map;
import java.util.Optional;

/** Sample values for domains. */
public final class SampleDomains {

  /** Every option, with one file of the maximum size. */
  public static final DomainOptions ALL_OPTIONS =
      new DomainOptions(
          Optional.of(UrlTemplate.of("https://old.example/{path}")),
          true,
          true,
          Map.of(
              AppLinkFile.APPLE,
              "{\"ä\": []}" + "\n".repeat(AppLinkFile.MAX_BYTES - 10),
              AppLinkFile.ANDROID,
              "[{}]"));

  private SampleDomains() {}
}

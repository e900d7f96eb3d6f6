package gotourl.support;

import gotourl.link.Domains;
import gotourl.link.domain.AppLinkFile;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.LogoImage;
import gotourl.link.url.UrlTemplate;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** Sample values for domains. */
public final class SampleDomains {

  /** A PNG signature, padded to the maximum size. */
  public static final String LARGEST_LOGO =
      "data:image/png;base64,"
          + Base64.getEncoder()
              .encodeToString(
                  Arrays.copyOf(Base64.getDecoder().decode("iVBORw0KGgo="), LogoImage.MAX_BYTES));

  /** Domain options with every option set. One of the app link files has the maximum size. */
  public static final DomainOptions ALL_OPTIONS =
      new DomainOptions(
          Optional.of(UrlTemplate.of("https://old.example/{path}")),
          true,
          true,
          Map.of(
              AppLinkFile.APPLE,
              "{\"ä\": []}" + "\n".repeat(AppLinkFile.MAX_BYTES - 10),
              AppLinkFile.ANDROID,
              "[{}]"),
          true,
          true,
          true,
          true,
          Map.of(
              DomainOption.BRAND_NAME,
              "Stadt Köln",
              DomainOption.BRAND_LOGO,
              "data:image/png;base64,iVBORw0KGgo=",
              DomainOption.BRAND_COLOR,
              "#e1141c",
              DomainOption.BRAND_TEXT,
              "Questions? Call <115>.",
              DomainOption.PREVIEW_OUTSIDE,
              "none",
              DomainOption.DEFAULT_EXTRA_PATH,
              "append",
              DomainOption.EXPIRED_DAYS,
              "36500"));

  private SampleDomains() {}

  /** Changes only the fallback targets of a domain. */
  public static CompletionStage<Domains.Changed> changeFallbacks(
      Domains domains, int number, UnaryOperator<Fallbacks> change) {
    return domains.update(number, domain -> domain.withFallbacks(change.apply(domain.fallbacks())));
  }
}

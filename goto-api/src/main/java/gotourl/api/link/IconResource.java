package gotourl.api.link;

import static gotourl.concurrent.Blocking.await;

import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.link.service.SiteIcons;
import gotourl.link.service.SiteIcons.Icon;
import gotourl.link.service.SiteIcons.NoIcon;
import gotourl.link.url.TargetHost;
import java.util.List;

/**
 * Serves {@code icons/{host}}, so that the dashboard can show icons without contacting their sites.
 */
record IconResource(SiteIcons icons) {

  private static final String NO_ICON = "There is no icon for this host.";

  ApiResponse show(RoutedCall call) {
    SiteIcons.Result result =
        TargetHost.parse(call.variable("host")) instanceof TargetHost.Valid(TargetHost host)
            ? await(icons.get(host))
            : NoIcon.MISSING;
    return switch (result) {
      case Icon(String mediaType, byte[] content) ->
          ApiResponse.of(200, mediaType, content)
              .with("Cache-Control", "private, max-age=86400")
              // The bytes come from another site, so no browser may treat them as a page.
              .with("Content-Security-Policy", "default-src 'none'; sandbox");
      case NoIcon.PENDING -> Problem.of(Problem.NOT_FOUND, "The icon has not been fetched yet.");
      case NoIcon.MISSING ->
          new ApiResponse(
                  Problem.NOT_FOUND.status(),
                  List.of(new ApiResponse.Field("Content-Type", Problem.TYPE)),
                  Problem.of(Problem.NOT_FOUND, NO_ICON).body())
              .with("Cache-Control", "private, max-age=3600");
    };
  }
}

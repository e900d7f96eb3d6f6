package gotourl.outbound.page;

import gotourl.link.service.SiteIcons.Icon;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundException;
import gotourl.outbound.OutboundResponse;
import gotourl.outbound.PageVisit;
import gotourl.outbound.SiteClient;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Downloads a site's icon. It starts from the home page, so the site learns nothing of a link. */
final class IconFinder {

  private static final Logger LOG = System.getLogger(IconFinder.class.getName());

  /** How many of the icons that a page declares are tried before {@code /favicon.ico}. */
  private static final int MAX_DECLARED = 2;

  private static final String ACCEPT = "image/png,image/webp,image/x-icon,image/*;q=0.5";

  private final SiteClient sites;

  IconFinder(SiteClient sites) {
    this.sites = sites;
  }

  /**
   * Returns the icon of the first of these home pages that responds.
   *
   * @throws OutboundException if a request was cancelled, so that the result is unknown
   */
  Optional<Icon> find(List<RequestUrl> homePages) throws OutboundException {
    for (RequestUrl home : homePages) {
      List<RequestUrl> declared;
      try {
        declared = PageHead.fetch(sites, home).icons();
      } catch (IOException e) {
        skip(home, e);
        continue;
      }
      return firstIcon(
          Stream.concat(
                  declared.stream().limit(MAX_DECLARED), home.resolve("/favicon.ico").stream())
              .toList());
    }
    return Optional.empty();
  }

  private Optional<Icon> firstIcon(List<RequestUrl> urls) throws OutboundException {
    for (RequestUrl url : urls) {
      try {
        Optional<Icon> icon = sites.isPaused(url.host()) ? Optional.empty() : download(url);
        if (icon.isPresent()) {
          return icon;
        }
      } catch (IOException e) {
        skip(url, e);
      }
    }
    return Optional.empty();
  }

  private Optional<Icon> download(RequestUrl url) throws IOException {
    try (OutboundResponse response =
        sites.get(url, ACCEPT, IconFiles.MAX_ICON_BYTES, new PageVisit())) {
      if (response.status() != 200) {
        return Optional.empty();
      }
      try (InputStream body = response.body()) {
        return RasterImage.of(body.readAllBytes());
      }
    }
  }

  private static void skip(RequestUrl url, IOException failure) throws OutboundException {
    if (failure instanceof OutboundException known
        && known.kind() == OutboundException.Kind.CANCELLED) {
      throw known;
    }
    LOG.log(Level.DEBUG, "cannot fetch an icon from " + url + ": " + failure.getMessage());
  }
}

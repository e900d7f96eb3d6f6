package gotourl.http.redirect;

import gotourl.http.message.HeaderLookup;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import gotourl.http.page.Page;
import gotourl.http.page.Site;
import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.ShortUrls;
import gotourl.link.SocialPreview;
import gotourl.link.url.PathSuffix;
import gotourl.visitor.Visitor;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.Map;
import java.util.Objects;

/** Gives link preview bots a link's {@link SocialPreview} as Open Graph and Twitter card tags. */
final class SocialPreviewPage {

  private final ShortUrls urls;
  private final Page page;

  SocialPreviewPage(ShortUrls urls, Site site) {
    this.urls = urls;
    this.page = Page.standalone("social", site);
  }

  /**
   * Returns whether the client gets this page instead of the redirect. An app's built-in browser
   * may have the same name as its bot, but browsers send Sec-Fetch-User when a person navigates.
   */
  static boolean isFor(Link link, HeaderLookup request) {
    return !link.settings().preview().isEmpty()
        && request.header("Sec-Fetch-User").isEmpty()
        && Visitor.isCardBot(request.header(HttpHeaderNames.USER_AGENT));
  }

  /**
   * Renders the page. It links to the target for a person who was mistaken for a bot, unless a
   * password or visit limit protects the target: any client can claim to be a bot.
   */
  Response answer(Request request, Link link, PathSuffix suffix, String target) {
    LinkSettings settings = link.settings();
    boolean isProtected = settings.password().isPresent() || settings.hasVisitLimit();
    SocialPreview preview = settings.preview();
    String code = urls.shortUrl(link.key());
    String shortUrl = suffix.isEmpty() ? code : Objects.requireNonNull(suffix.appendTo(code));
    // Some apps replace the shared URL with og:url, which must not lose campaign parameters.
    String query = request.query().isEmpty() ? "" : "?" + request.query();
    return page.reply(
            request,
            Status.OK,
            Map.of(
                "title",
                preview.title().isEmpty() ? shortUrl : preview.title(),
                "description",
                preview.description(),
                "image",
                preview.image(),
                "url",
                shortUrl + query,
                "target",
                isProtected ? "" : target))
        .with("Vary", "User-Agent");
  }
}

package gotourl.http.redirect;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import gotourl.http.page.Page;
import gotourl.http.page.PageLanguage;
import gotourl.http.page.Site;
import gotourl.json.Timestamp;
import gotourl.link.Link;
import gotourl.link.ShortUrls;
import java.net.URLEncoder;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;

/** Shows a link's target without redirecting, at {@code /CODE+} or if a domain requires it. */
final class PreviewPage {

  private final ShortUrls urls;
  private final Page page;
  private final String abuseContact;

  PreviewPage(ShortUrls urls, Site site, String abuseContact) {
    this.abuseContact = abuseContact;
    this.urls = urls;
    this.page = Page.of("preview", site);
  }

  Response answer(Request request, Link link, String target) {
    if (!request.prefersHtml()) {
      return Response.plain(Status.OK, target).with("Cache-Control", "no-store");
    }
    PageLanguage language = PageLanguage.of(request);
    // Only the English pattern has month names, so the JDK's other locales need not be loaded.
    DateTimeFormatter day =
        DateTimeFormatter.ofPattern(language.text("preview.datePattern"), Locale.ENGLISH);
    return page.translated(
        request,
        Status.OK,
        Map.of(
            "short",
            urls.shortUrl(link.key()),
            "target",
            target,
            "contact",
            abuseContact,
            "report",
            reportUrl(link),
            "created",
            Timestamp.of(link.created()),
            "day",
            day.format(link.created().atOffset(ZoneOffset.UTC))));
  }

  /** Returns the URL for reporting a link. An email names the link in its subject. */
  private String reportUrl(Link link) {
    return abuseContact.isEmpty() || abuseContact.contains("://")
        ? abuseContact
        : "mailto:"
            + abuseContact
            + "?subject="
            + URLEncoder.encode(urls.shortUrl(link.key()), UTF_8);
  }
}

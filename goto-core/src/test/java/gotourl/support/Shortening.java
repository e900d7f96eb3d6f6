package gotourl.support;

import gotourl.link.LinkContent;
import gotourl.link.Shortened;
import gotourl.link.code.CodeFormat;
import gotourl.link.service.Shortener;
import java.util.concurrent.CompletionStage;

/** Creates links that have only a target. */
public final class Shortening {

  private Shortening() {}

  public static CompletionStage<Shortened> shortenUrl(Shortener shortener, String url) {
    return shortenUrl(shortener, url, CodeFormat.DEFAULT);
  }

  public static CompletionStage<Shortened> shortenUrl(
      Shortener shortener, String url, CodeFormat format) {
    return shortener.shorten(LinkContent.to(url), format);
  }

  public static CompletionStage<Shortened> shortenUrl(
      Shortener shortener, String url, String code) {
    return shortener.shorten(LinkContent.to(url), code);
  }
}

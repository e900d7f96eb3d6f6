package gotourl.link;

import gotourl.link.code.Accents;
import gotourl.link.code.TextNormalizer;
import gotourl.link.url.ReadableUrl;
import java.util.ArrayList;
import java.util.List;

/** Defines the texts in which a {@link SearchTerm} is looked for. */
public final class SearchText {

  private SearchText() {}

  /** Removes the differences in case, accents and Unicode composition. */
  public static String fold(String text) {
    return Accents.fold(Accents.isLatin(text) ? text : TextNormalizer.searchable(text));
  }

  /** Returns a link's folded texts, apart from its tags and its other codes. */
  public static List<String> of(Link link) {
    List<String> texts = new ArrayList<>();
    texts.add(fold(link.key().code()));
    texts.add(fold(link.metadata().title()));
    texts.add(fold(link.metadata().note()));
    texts.add(fold(link.metadata().externalId()));
    texts.addAll(urlsOf(link));
    return texts;
  }

  /** Returns the folded target and template, both as they are and decoded. */
  static List<String> urlsOf(Link link) {
    List<String> texts = new ArrayList<>();
    addUrl(link.target(), texts);
    link.settings().template().ifPresent(template -> addUrl(template.text(), texts));
    return texts;
  }

  private static void addUrl(String url, List<String> texts) {
    texts.add(fold(url));
    String decoded = ReadableUrl.decode(url);
    if (!decoded.equals(url)) {
      texts.add(fold(decoded));
    }
  }
}

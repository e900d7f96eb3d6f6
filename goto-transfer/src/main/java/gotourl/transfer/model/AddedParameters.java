package gotourl.transfer.model;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toSet;

import gotourl.link.url.UrlParts;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes a variant of a target, such as its campaign URL or its admin URL. */
public final class AddedParameters {

  public static final Pattern DELIMITER = Pattern.compile("[?&#]|;(?=\\w++=)");

  private AddedParameters() {}

  /** Returns what a URL adds to the query and fragment of a target, if that is all it does. */
  public static List<String> of(String url, String target) {
    if (!url.contains("?") || !isSamePage(url, target)) {
      return List.of();
    }
    Set<String> all = parts(url);
    Set<String> own = parts(target);
    return all.containsAll(own) ? all.stream().filter(not(own::contains)).toList() : List.of();
  }

  public static boolean isSamePage(String one, String other) {
    String page = page(one);
    return !page.isEmpty() && page.equals(page(other));
  }

  /** Returns the host and path, without a trailing slash. */
  private static String page(String url) {
    String page = UrlParts.withoutQuery(url);
    if (page.startsWith("https://") || page.startsWith("http://")) {
      page = page.substring(page.indexOf("//") + 2);
    }
    return page.endsWith("/") ? page.substring(0, page.length() - 1) : page;
  }

  /** Returns the parameters and the fragment, which a formula may have joined in any order. */
  private static Set<String> parts(String url) {
    String rest = url.substring(UrlParts.withoutQuery(url).length());
    return rest.isEmpty()
        ? Set.of()
        : DELIMITER.splitAsStream(rest).filter(not(String::isEmpty)).collect(toSet());
  }
}

package gotourl.transfer.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The domains of hosted link shorteners, which their customers cannot point to another server. */
public final class Providers {

  private static final Map<String, List<String>> DOMAINS =
      Map.ofEntries(
          Map.entry("Bitly", List.of("bit.ly", "bitly.com", "bitly.is", "j.mp")),
          Map.entry("Dub", List.of("dub.sh", "dub.link")),
          Map.entry("Rebrandly", List.of("rebrand.ly", "rb.gy")),
          Map.entry("Short.io", List.of("short.gy")),
          Map.entry("TinyURL", List.of("tinyurl.com", "tiny.one")),
          Map.entry("Cuttly", List.of("cutt.ly")),
          Map.entry("Kutt", List.of("kutt.it")),
          Map.entry("T.LY", List.of("t.ly")),
          Map.entry("tiny.cc", List.of("tiny.cc")),
          Map.entry("is.gd", List.of("is.gd", "v.gd")),
          Map.entry("Hootsuite", List.of("ow.ly")),
          Map.entry("Buffer", List.of("buff.ly")),
          Map.entry("Google", List.of("goo.gl", "page.link")));

  private Providers() {}

  /** Returns the name of the provider that has this normalized host or one of its parents. */
  public static Optional<String> of(String host) {
    return DOMAINS.entrySet().stream()
        .filter(provider ->
            provider.getValue().stream()
                .anyMatch(domain -> host.equals(domain) || host.endsWith("." + domain)))
        .map(Map.Entry::getKey)
        .findAny();
  }
}

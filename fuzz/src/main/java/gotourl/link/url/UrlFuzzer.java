package gotourl.link.url;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.fuzz.FuzzTarget;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.code.TextNormalizer;
import gotourl.link.service.UrlsInText;
import gotourl.link.url.UrlPolicy.Accepted;
import gotourl.link.url.UrlReplacement.HostAndPort;
import gotourl.visitor.QueryParameters;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * URLs, hosts, templates and short codes. The first character selects the parser, and a tilde
 * separates two arguments.
 */
final class UrlFuzzer implements FuzzTarget {
  private static final BaseUrl BASE = BaseUrl.parse("https://s.example/go");
  private static final UrlPolicy POLICY =
      new UrlPolicy(new UrlPolicy.Options(BASE, Set.of("mailto")));
  private static final Pattern SAFE_IN_HEADER = Pattern.compile("[!-~]+");

  @Override
  public List<byte[]> seeds() {
    return Stream.of(
            "Uhttps://a.example/x/y?q=1#f",
            "UHTTP:\\\\me:p w@Bücher.example.:8080/a/%2e%2E/./ä😀^?q='\t#`",
            "U“(<URL:a.example:80/a_(b)>)”.",
            "U[::ffff:1.2.3.4]:1/",
            "Uhttp://0x7f.01.2/",
            "Uhttps://www.https://a.example/",
            "Uhttps%3A//localhost",
            "Uhttps://s.example/go/x",
            "Ume@a.example?subject=a b",
            "Umailto:javascript:x",
            "Uhttp://" + "ü.".repeat(100) + "example/",
            "H*.A.example.",
            "Hxn--bcher-kva。ａß%41.אב",
            "H0x7f.1.",
            "H1:0:0:2::1.2.3.4",
            "Bhttps://Bücher.example:443/tools/go/",
            "B[::1]:3000",
            "Rhttps://me@a.example:8443/x/y?q#f~../z?r",
            "Rhttp://a.example/~//b.example",
            "Phttps://a.example/dir?a=1#f~a%2F.%2Eb/c%5C ?#;/",
            "Phttp://a~%252e%252E/%25e",
            "Qhttp://a?b~%26%3D=%23",
            "Qhttps://a.example/p?a=1&b+c=2&&d#f?~b%20c=3&e=ä#\r\n",
            "Thttps://a.example/q0z/{2}/.{1}%2e?q={path}&r=1#x={path}~a&b/c%2Fd/",
            "Thttps://a.example/{1}~a",
            "Xhttps://me@b.a.example:8443/x~a.example:8443",
            "Xhttps://a.example./docs/ä?x&y~https://a.example/docs/",
            "Xhttps://a.example/a%20%C3%A4%2f%25~ ä%2F%",
            "L\uFEFFa.example # comment\r\n0.0.0.0 b.example local ;c\n::1%lo c..example\r\"d\",",
            "MSee (https://a.example/a_(b[c])), HTTP://b.example/東京。 http://c.example/x です",
            "CDocs/v1.2/a+b",
            "CİΣςẞǅᾼe\u0301\u0345/❤\uFE0F\u200D🏴\uDB40\uDC67",
            "C<https://s.example:443/go/a%20b+?q>")
        .map(seed -> seed.getBytes(UTF_8))
        .toList();
  }

  @Override
  public void check(byte[] input) throws Exception {
    if (input.length == 0) {
      return;
    }
    String text = new String(input, 1, input.length - 1, UTF_8);
    String first = text.split("~", 2)[0];
    String second = text.substring(Math.min(first.length() + 1, text.length()));
    switch (input[0]) {
      case 'H' -> checkHost(text);
      case 'B' -> checkBaseUrl(text);
      case 'R' ->
          RequestUrl.parse(first)
              .flatMap(url -> url.resolve(second))
              .ifPresent(UrlFuzzer::checkRequestUrl);
      case 'P' -> WebUrl.normalize(first).ifPresent(url -> checkPath(url, second));
      case 'Q' -> WebUrl.normalize(first).ifPresent(url -> checkQuery(url, second));
      case 'X' -> WebUrl.normalize(first).ifPresent(url -> checkReplacement(url, second));
      case 'T' -> checkTemplate(first, second);
      case 'L' -> checkHostList(text);
      case 'M' -> checkMessage(text);
      case 'C' -> checkCode(text);
      default -> checkTarget(text);
    }
  }

  private static void checkTarget(String text) {
    UrlPolicy.Checked checked = POLICY.check(text);
    if (text.length() < UrlPolicy.MAX_TARGET_LENGTH) {
      assertThat(POLICY.check(" " + text)).as("without the fast path").isEqualTo(checked);
    }
    if (!(checked instanceof Accepted(String target))) {
      return;
    }
    assertThat(target).matches(SAFE_IN_HEADER);
    assertThat(POLICY.permits(target)).isTrue();
    assertThat(POLICY.check(target)).isEqualTo(checked);
    assertThat(POLICY.recheck(target)).isEqualTo(checked);
    if (target.startsWith("http")) {
      TargetHost host = new TargetHost(TargetHost.withoutDots(parse(target).host()));
      assertThat(HostSet.hostOf(target)).contains(new TargetHost.Valid(host));
      assertThat(HostSet.of(List.of(host)).covers(target)).isTrue();
      assertThat(ReadableUrl.serialise(target)).contains(target);
      assertThat(PercentEncoding.decode(ReadableUrl.decode(target)))
          .isEqualTo(PercentEncoding.decode(target));
    }
  }

  private static void checkHost(String text) {
    if (!(TargetHost.parse(text) instanceof TargetHost.Valid(TargetHost host))) {
      return;
    }
    assertThat(TargetHost.parse(host.name())).isEqualTo(new TargetHost.Valid(host));
    HostSet hosts = HostSet.of(List.of(host));
    assertThat(hosts.excludes("https://me@" + host.name() + ":1/")).isFalse();
    if (host.name().startsWith("[")) {
      assertThat(InetAddress.ofLiteral(host.name())).isEqualTo(InetAddress.ofLiteral(text));
    } else {
      assertThat(hosts.covers("https://" + text + "/")).isTrue();
      assertThat(hosts.excludes("https://x" + host.name() + "/")).isTrue();
    }
  }

  private static void checkBaseUrl(String text) {
    BaseUrl base;
    try {
      base = BaseUrl.parse(text);
    } catch (IllegalArgumentException e) {
      assertThat(e).hasMessageContaining("host of short URLs");
      return;
    }
    assertThat(BaseUrl.parse(base.url()).url()).isEqualTo(base.url()).matches(SAFE_IN_HEADER);
    assertThat(parse(base.shortUrl("a"))).isEqualTo(parse(base.url() + "/a"));
  }

  private static void checkRequestUrl(RequestUrl url) {
    assertThat(parse(url.text()).serialise()).isEqualTo(url.text()).matches(SAFE_IN_HEADER);
    assertThat(url.text()).isEqualTo(url + url.pathAndQuery()).doesNotContain("#");
    assertThat(url.root().text()).isEqualTo(url + "/");
    assertThat(url.host()).isNotEmpty();
  }

  /** A visitor's path is added to the target's path, and changes nothing else. */
  private static void checkPath(String target, String path) {
    PathSuffix suffix = PathSuffix.of(segments(path));
    if (suffix == null) {
      return;
    }
    ParsedUrl before = parse(target);
    ParsedUrl after = parseLocation(requireNonNull(suffix.appendTo(target)), before);
    String directory = before.path() + (before.path().endsWith("/") ? "" : "/");
    assertThat(after.path()).startsWith(directory);
    String added = after.path().substring(directory.length());
    assertThat(segments(added)).isEqualTo(segments(path));
    assertThat(PercentEncoding.decode(added).split("[/\\\\]", -1)).doesNotContain("..");
    assertThat(after.query()).isEqualTo(before.query());
    assertThat(after.fragment()).isEqualTo(before.fragment());
  }

  /** A visitor's parameter replaces only the target's parameters with the same name. */
  private static void checkQuery(String target, String query) {
    if (!(ForwardedQuery.merge(target, query) instanceof ForwardedQuery.Target(String merged))) {
      return;
    }
    ParsedUrl before = parse(target);
    ParsedUrl after = parseLocation(merged, before);
    Set<String> names = Set.copyOf(parameters(query).map(List::getFirst).toList());
    var kept = parameters(query(before)).filter(each -> !names.contains(each.getFirst()));
    assertThat(parameters(query(after)).toList())
        .isEqualTo(Stream.concat(kept, parameters(query)).toList());
    assertThat(after.path()).isEqualTo(before.path());
    assertThat(after.fragment()).isEqualTo(before.fragment());
  }

  /** A visitor can neither leave the template's directory, nor add a parameter or a fragment. */
  private static void checkTemplate(String text, String path) {
    if (!(UrlTemplate.parse(text) instanceof UrlTemplate.Valid(UrlTemplate template))) {
      return;
    }
    assertThat(UrlTemplate.of(template.text())).isEqualTo(template);
    PathSuffix suffix = PathSuffix.of(segments(path));
    String target = suffix == null ? null : template.expand(suffix);
    if (target == null) {
      return;
    }
    assertThat(target.length()).isLessThan(2 * UrlPolicy.MAX_TARGET_LENGTH + 9 * path.length());
    if (target.length() <= UrlPolicy.MAX_TARGET_LENGTH) {
      ParsedUrl before = parse(template.text());
      ParsedUrl after = parseLocation(target, before);
      assertThat(after.serialise()).startsWith(template.directory()).startsWith(template.origin());
      assertThat(parameters(query(after)).count()).isEqualTo(parameters(query(before)).count());
      assertThat(after.fragment() == null).isEqualTo(before.fragment() == null);
    }
  }

  private static void checkReplacement(String url, String find) {
    if (find.isEmpty() || find.length() > 1_000) { // These are the limits of the API.
      return;
    }
    assertThat(new UrlReplacement.OfText(find, "$1 \\").apply(url)).matches(SAFE_IN_HEADER);
    WebUrl.normalize(find)
        .ifPresent(prefix -> {
          UrlReplacement replacement = new UrlReplacement.OfPrefix(prefix, "https://new.example/");
          assertThat(replacement.apply(prefix)).startsWith("https://new.example/");
          assertThat(parse(replacement.apply(url)).host()).isIn(parse(url).host(), "new.example");
        });
    HostAndPort.parse(find)
        .ifPresent(host -> {
          HostAndPort to = HostAndPort.parse("new.example").orElseThrow();
          ParsedUrl moved = parse(new UrlReplacement.OfHost(host, to, false).apply(url));
          assertThat(moved.host()).isIn(parse(url).host(), to.name());
          assertThat(moved.path()).isEqualTo(parse(url).path());
        });
  }

  private static void checkHostList(String text) throws IOException {
    var list = (HostListReader.Read) readHosts(text.getBytes(UTF_8), true);
    assertThat(list.invalid())
        .allMatch(fault -> fault.reason().chars().noneMatch(Character::isISOControl));
    switch (readHosts(text.getBytes(UTF_16), false)) {
      case HostListReader.Faulty fault -> {
        assertThat(list.invalid()).isNotEmpty();
        assertThat(fault.line()).isBetween(1, (int) text.lines().count());
      }
      case HostListReader.Read strict -> {
        assertThat(strict.invalid()).isEqualTo(list.invalid());
        assertThat(strict.hosts().size()).isEqualTo(list.hosts().size());
      }
    }
    for (String line : text.lines().filter(each -> each.length() < 256).toList()) {
      String entry = line.replaceFirst("^\uFEFF+", ""); // A list ignores byte order marks.
      if (TargetHost.parse(entry) instanceof TargetHost.Valid(TargetHost host)) {
        assertThat(list.hosts().covers("https://" + host.name())).isTrue();
      }
    }
  }

  private static void checkMessage(String text) {
    List<String> urls = UrlsInText.find(text);
    for (String url : urls) {
      assertThat(url).isSubstringOf(text).matches("(?i)https?://[^\\s<>\"]*");
    }
    assertThat(UrlsInText.find(text + "\n" + text)).isEqualTo(urls);
  }

  /** A browser that opens the short URL of a code finds the same link. */
  private static void checkCode(String text) {
    assertThat(LinkReference.parse(text, BASE.path()).code()).doesNotStartWith("/");
    String searchable = TextNormalizer.searchable(text);
    assertThat(TextNormalizer.searchable(searchable)).isEqualTo(searchable);
    for (DomainKey domain : List.of(DomainKey.ofDefault(false), DomainKey.ofDefault(true))) {
      if (LinkKey.parse(domain, text) instanceof LinkKey.Valid(LinkKey key)) {
        String url = BASE.shortUrl(key.code());
        assertThat(parse(url).serialise()).isEqualTo(url);
        LinkReference reference = LinkReference.parse(url, BASE.path());
        assertThat(reference.isAt(BASE)).isTrue();
        assertThat(LinkKey.parse(domain, reference.code())).isEqualTo(new LinkKey.Valid(key));
        assertThat(key.similar().similar()).isEqualTo(key.similar());
      }
    }
  }

  /** Parses a redirect's Location header, which must have the origin and user of the target. */
  private static ParsedUrl parseLocation(String location, ParsedUrl target) {
    assertThat(location).matches(SAFE_IN_HEADER);
    ParsedUrl url = parse(location);
    assertThat(origin(url)).isEqualTo(origin(target));
    return url;
  }

  private static List<Object> origin(ParsedUrl url) {
    return List.of(url.scheme(), url.username(), url.password(), url.host(), url.port());
  }

  private static ParsedUrl parse(String url) {
    try {
      return UrlParser.parse(requireNonNull(UrlParser.scheme(url)), url);
    } catch (InvalidUrlException e) {
      throw new AssertionError(url, e);
    }
  }

  private static List<String> segments(String path) {
    return Stream.of(path.split("/", -1)).map(PercentEncoding::decode).toList();
  }

  private static String query(ParsedUrl url) {
    return requireNonNullElse(url.query(), "");
  }

  private static Stream<List<String>> parameters(String query) {
    return Stream.of(query.split("&", -1))
        .filter(each -> !each.isEmpty())
        .map(each -> Stream.of(each.split("=", 2)).map(QueryParameters::decode).toList());
  }

  private static HostListReader.Lines readHosts(byte[] file, boolean skipsLines)
      throws IOException {
    return HostListReader.read(new ByteArrayInputStream(file), skipsLines);
  }
}

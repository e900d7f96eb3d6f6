package gotourl.http.api.transfer;

import static gotourl.concurrent.Blocking.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.message.PercentDecoder;
import gotourl.link.Domains;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.LinkStore;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryCredentials;
import gotourl.support.NginxProcess;
import gotourl.support.Seed;
import gotourl.transfer.Transfer;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that nginx, serving an exported map, responds to each request as Goto does. */
@Tag("nginx")
class NginxParityTest {

  private static final int LINKS = 10_000;
  private static final int LONG_CODE = 50;

  private static final UrlPolicy POLICY =
      new UrlPolicy(new UrlPolicy.Options(TestServer.BASE, Set.of("mailto")));

  private static final int[] STATUSES = {LinkSettings.DEFAULT_STATUS, 301, 302, 303, 307, 308};

  /**
   * The pieces from which random short codes are built. They include letters that differ only in
   * case, nginx syntax and keywords, and multibyte characters.
   */
  private static final List<String> CODE_PARTS =
      List.of(
          "a",
          "A",
          "b",
          "B",
          "ab",
          "Ab",
          "0",
          "é",
          "É",
          "é",
          "ß",
          "😀",
          "ſ",
          "K",
          "Å",
          "$",
          "$a",
          "${goto_key}",
          "~",
          "~^",
          "'",
          ";",
          "*",
          "(",
          ")",
          ",",
          "=",
          "+",
          "&",
          "!",
          ".",
          "_",
          "-",
          "/",
          "/a",
          "default",
          "include",
          "hostnames",
          "volatile",
          "302");

  private static final List<String> TARGET_PARTS =
      List.of(
          "a",
          "/",
          "?",
          "#",
          "$",
          "$uri",
          "${goto_to}",
          "\"",
          "'",
          "\\",
          ";",
          "{",
          "}",
          "%20",
          "%",
          "&x=1",
          "=",
          "+",
          "|",
          "^",
          "~",
          "é",
          "€",
          ":",
          "@",
          "*",
          "(",
          "<",
          ">",
          "`",
          "//",
          "..");

  @TempDir Path directory;

  private final Random random = new Random(Seed.next("NginxParityTest"));
  private final TestServer server = new TestServer();
  private final List<String> report = new ArrayList<>();
  private final List<DomainKey> domains = new ArrayList<>();

  @AfterEach
  void close() {
    server.close();
  }

  /**
   * A link to compare.
   *
   * @param isAnswered whether the link is enabled, and therefore in the map
   * @param keepsQuery whether nginx and Goto are expected to treat a visit's query identically
   */
  private record Sample(String host, String code, boolean isAnswered, boolean keepsQuery) {}

  @Test
  @Tag("long")
  void nginxServesTenThousandLinksLikeGoto() throws Exception {
    domains.add(server.store().domain());
    domains.add(domain("b.example", false));
    domains.add(domain("folds.example", true));
    List<Sample> samples = new ArrayList<>();
    while (samples.size() < LINKS) {
      DomainKey domain = domains.get(random.nextInt(10) < 8 ? 0 : 1 + random.nextInt(2));
      String code = code();
      if (LinkKey.parse(domain, code) instanceof LinkKey.Valid(LinkKey key)) {
        LinkContent draft = draft();
        if (server.store().add(key, draft).toCompletableFuture().join()
            instanceof LinkStore.Saved) {
          samples.add(sample(domain, key, draft));
        }
      }
    }
    try (NginxProcess nginx = nginx();
        RawClient theirs = new RawClient(nginx.address());
        RawClient ours = server.connect()) {
      for (int i = 0; i < samples.size(); i++) {
        Sample sample = samples.get(i);
        String path = encoded(sample.code(), false);
        compare(sample, path, theirs, ours);
        // The checks below request variants of the path. All codes are built from the same few
        // pieces, so checking every tenth code is enough. Long codes are rare, so they are always
        // checked.
        if (i % 10 != 0 && sample.code().length() < LONG_CODE) {
          continue;
        }
        compare(sample, encoded(sample.code(), true), theirs, ours);
        compare(sample, decomposed(sample.code()), theirs, ours);
        if (sample.keepsQuery()) {
          compare(sample, path + "?x=1&y=%20/../", theirs, ours);
          compare(sample, path + "?", theirs, ours);
        }
        String other = flipped(sample.code());
        if (isFree(other)) {
          compareUnknown(sample.host(), encoded(other, false), theirs, ours);
        }
        compareUnknown(sample.host(), path + "/", theirs, ours);
        compareUnknown(sample.host(), "/" + path, theirs, ours);
        compareUnknown(sample.host(), path + "%20", theirs, ours);
        compareUnknown(sample.host(), "/x/.." + path, theirs, ours);
        compareUnknown(sample.host(), "/%2e" + path, theirs, ours);
      }
      assertThat(nginx.log()).isEmpty();
    }
    // The export omits only disabled links.
    assertThat(report)
        .filteredOn(line -> line.contains("omitted"))
        .allMatch(line -> line.endsWith("it is disabled"))
        .hasSize((int) samples.stream().filter(sample -> !sample.isAnswered()).count());
  }

  /**
   * Each value in the exported nginx map has the form "PATH 302TARGET". These requests imitate that
   * form in their path, and nginx must never use a part of such a path as the redirect target.
   */
  @Test
  void aCraftedPathIsNeverMistakenForALink() throws Exception {
    server.link("a", "https://example.com/");
    try (NginxProcess nginx = nginx();
        RawClient theirs = new RawClient(nginx.address())) {
      for (String path :
          List.of(
              "/a%20/a%20302https://evil.example/",
              "/a%20/a%20302https:evil.example/",
              "/a%20/a%20302%5c%5cevil.example/",
              "/x%20/x%20302%5c/evil.example/",
              "/x%20*%20302%5c/evil.example/",
              "/x%20302https://evil.example/%20/x",
              "/x%0a/x%20302https://evil.example/",
              "/%20302https://evil.example/",
              "/*%20*%20302https://evil.example/",
              "/302https://evil.example/",
              "/a%09302https://evil.example/")) {
        assertThat(exchange(theirs, "goto.example", path).status()).as(path).isEqualTo(404);
      }
      assertThat(exchange(theirs, "goto.example", "/a").one("Location"))
          .isEqualTo("https://example.com/");
    }
  }

  @Test
  void wwwAndAnotherLetterCaseLeadWhereTheyDoInGoto() throws Exception {
    LinkStore store = server.store();
    DomainKey shop = domain("shop.example", false);
    DomainKey other = domain("www.other.example", false);
    domain("other.example", false);
    LinkSettings forwarding = LinkSettings.NONE.withExtraPath(ExtraPath.APPEND);
    LinkSettings disabled = LinkSettings.NONE.withEnabled(false);
    await(store.add(LinkKey.ofStored(shop, "menu"), "https://example.com/shop"));
    await(store.add(LinkKey.ofStored(other, "menu"), "https://example.com/other"));
    server.link("menu", "https://example.com/menu");
    server.link("sale", "https://example.com/sale");
    await(
        store.add(
            server.key("Sale"), LinkContent.to("https://example.com/off").withSettings(disabled)));
    await(
        store.add(
            server.key("docs"),
            LinkContent.to("https://example.com/docs").withSettings(forwarding)));
    await(
        store.add(
            server.key("docs/draft"),
            LinkContent.to("https://example.com/off").withSettings(disabled)));
    try (NginxProcess nginx = nginx();
        RawClient theirs = new RawClient(nginx.address());
        RawClient ours = server.connect()) {
      for (String host :
          List.of("goto.example", "www.shop.example", "www.other.example", "other.example")) {
        for (String path :
            List.of("/menu", "/Menu", "/sale", "/Sale", "/SALE", "/Docs/a", "/Docs/Draft")) {
          compareWith(exchange(ours, host, path), host, path, theirs);
        }
      }
    }
  }

  @Test
  void aGeneratedCodeOrOneWithPunctuationAtAnEndNeedsItsExactCase() throws Exception {
    String generated = server.generatedLink("https://example.com/generated");
    server.link("Sale!", "https://example.com/loud");
    server.link("sale", "https://example.com/quiet");
    try (NginxProcess nginx = nginx();
        RawClient theirs = new RawClient(nginx.address());
        RawClient ours = server.connect()) {
      for (String code : List.of(generated, "Sale!")) {
        compareWith(exchange(ours, "goto.example", "/" + code), "goto.example", "/" + code, theirs);
        compareUnknown("goto.example", "/" + code.toLowerCase(Locale.ROOT), theirs, ours);
        compareUnknown("goto.example", "/" + code.toUpperCase(Locale.ROOT), theirs, ours);
      }
    }
  }

  @Test
  void allCaseVariantsOfACodeAreDistinguished() throws Exception {
    for (int bits = 0; bits < 64; bits++) {
      server.link(caseVariant("abcdef", bits), "https://example.com/" + bits);
    }
    try (NginxProcess nginx = nginx();
        RawClient theirs = new RawClient(nginx.address())) {
      for (int bits = 0; bits < 64; bits++) {
        Response response = exchange(theirs, "goto.example", "/" + caseVariant("abcdef", bits));
        assertThat(response.one("Location")).isEqualTo("https://example.com/" + bits);
      }
    }
    assertThat(report).isEmpty();
  }

  private static String caseVariant(String code, int bits) {
    StringBuilder caseVariant = new StringBuilder(code);
    for (int i = 0; i < code.length(); i++) {
      if ((bits >> i & 1) != 0) {
        caseVariant.setCharAt(i, Character.toUpperCase(code.charAt(i)));
      }
    }
    return caseVariant.toString();
  }

  private DomainKey domain(String name, boolean foldsCase) {
    var made =
        server
            .store()
            .domains()
            .create(name, foldsCase, Fallbacks.NONE)
            .toCompletableFuture()
            .join();
    assertThat(made).isInstanceOf(Domains.Saved.class);
    return server.store().domains().current().named(name).map(NamedDomain::domain).orElseThrow();
  }

  private NginxProcess nginx() throws Exception {
    ByteArrayOutputStream map = new ByteArrayOutputStream();
    new Transfer(server.store(), new MemoryCredentials(), POLICY, TestServer.BASE, 302)
        .exporting(LinkFilter.ALL)
        .run(map, new ExportOptions(ExportFormat.NGINX_MAP, false), report::add);
    return NginxProcess.serve(directory, map.toString(UTF_8));
  }

  private String code() {
    if (random.nextInt(100) == 0) {
      int letters = 1 + random.nextInt(LinkKey.MAX_CODE_BYTES);
      String code = random.nextBoolean() ? "$".repeat(letters) : "aB".repeat(letters / 2 + 1);
      return code.substring(0, Math.min(code.length(), letters));
    }
    StringBuilder code = new StringBuilder();
    for (int i = 1 + random.nextInt(5); i > 0; i--) {
      code.append(CODE_PARTS.get(random.nextInt(CODE_PARTS.size())));
    }
    return code.toString();
  }

  private LinkContent draft() {
    LinkSettings settings = LinkSettings.NONE;
    if (random.nextBoolean()) {
      settings =
          settings
              .withRedirectStatus(STATUSES[random.nextInt(STATUSES.length)])
              .withForwardsQuery(random.nextBoolean())
              .withEnabled(random.nextInt(10) > 0);
    }
    return new LinkContent(target(), settings, LinkMetadata.EMPTY, LinkContent.NO_AUTHOR);
  }

  private String target() {
    StringBuilder target = new StringBuilder("https://example.com/");
    int length = random.nextInt(200) == 0 ? UrlPolicy.MAX_TARGET_LENGTH : random.nextInt(60);
    boolean isDollars = random.nextBoolean();
    while (target.length() < length) {
      target.append(
          isDollars && length > 60 ? "$" : TARGET_PARTS.get(random.nextInt(TARGET_PARTS.size())));
    }
    return POLICY.check(target.toString()) instanceof UrlPolicy.Accepted(String accepted)
        ? accepted
        : "https://example.com/";
  }

  private Sample sample(DomainKey domain, LinkKey key, LinkContent draft) {
    boolean gives = draft.settings().forwardsQuery();
    boolean hasRoom =
        draft.target().indexOf('?') < 0
            && draft.target().indexOf('#') < 0
            && draft.target().length() < UrlPolicy.MAX_TARGET_LENGTH - 100;
    return new Sample(host(domain), key.code(), draft.settings().enabled(), !gives || hasRoom);
  }

  /** Returns the domain's host, randomly in upper case or with a trailing dot and a port. */
  private String host(DomainKey domain) {
    String name =
        server.store().domains().current().of(domain.number()).map(NamedDomain::name).orElseThrow();
    String host = name.equals(DomainKey.DEFAULT_NAME) ? "goto.example" : name;
    return switch (random.nextInt(4)) {
      case 0 -> host.toUpperCase(Locale.ROOT);
      case 1 -> host + ".:80";
      default -> host;
    };
  }

  private String encoded(String code, boolean all) {
    StringBuilder path = new StringBuilder("/");
    for (byte b : code.getBytes(UTF_8)) {
      if (b < 0 || (all && random.nextBoolean())) {
        String hex = String.format("%%%02x", b);
        path.append(random.nextBoolean() ? hex : hex.toUpperCase(Locale.ROOT));
      } else {
        path.append((char) b);
      }
    }
    return path.toString();
  }

  private String decomposed(String code) {
    return encoded(Normalizer.normalize(code, Normalizer.Form.NFD), false);
  }

  private String flipped(String code) {
    return code.codePoints()
        .mapToObj(c -> {
          String letter = Character.toString(c);
          boolean isAscii = c < 0x80 && random.nextBoolean();
          return !isAscii
              ? letter
              : Character.isUpperCase(c)
                  ? letter.toLowerCase(Locale.ROOT)
                  : letter.toUpperCase(Locale.ROOT);
        })
        .collect(Collectors.joining());
  }

  /** Returns whether a code is valid and not reserved by the server. */
  private boolean isFree(String code) {
    return LinkKey.parse(domains.getFirst(), code) instanceof LinkKey.Valid;
  }

  private static void compare(Sample sample, String path, RawClient theirs, RawClient ours)
      throws IOException {
    Response expected = exchange(ours, sample.host(), path);
    assertThat(expected.status() == 404).as(path).isNotEqualTo(sample.isAnswered());
    compareWith(expected, sample.host(), path, theirs);
  }

  /**
   * Checks a path that may not belong to any link. If the path matches a code exactly, nginx must
   * respond as Goto does. Otherwise it may return 404, because it corrects fewer mistyped codes.
   */
  private void compareUnknown(String host, String path, RawClient theirs, RawClient ours)
      throws IOException {
    if (hasLink(host, path) || exchange(theirs, host, path).status() != 404) {
      compareWith(exchange(ours, host, path), host, path, theirs);
    }
  }

  private boolean hasLink(String host, String path) {
    String code = PercentDecoder.decode(path, 1, path.length());
    DomainKey domain = server.store().domains().current().forHost(host).domain();
    return code != null
        && LinkKey.parse(domain, code) instanceof LinkKey.Valid(LinkKey key)
        && server.store().peek(key) instanceof LinkStore.Peek.Found;
  }

  private static void compareWith(Response expected, String host, String path, RawClient theirs)
      throws IOException {
    Response told = exchange(theirs, host, path);
    assertThat(told.status()).as("%s at %s", path, host).isEqualTo(expected.status());
    assertThat(told.all("Location")).as("%s at %s", path, host).isEqualTo(expected.all("Location"));
  }

  private static Response exchange(RawClient client, String host, String path) throws IOException {
    client.send("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n");
    return client.read();
  }
}

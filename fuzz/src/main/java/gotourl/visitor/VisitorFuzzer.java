package gotourl.visitor;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.fuzz.FuzzTarget;
import gotourl.fuzz.InputParts;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The request headers that describe a visitor, and GeoIP databases. The first character selects the
 * parser, and each line is one of its arguments.
 */
final class VisitorFuzzer implements FuzzTarget {
  private static final InetAddress ADDRESS = InetAddress.ofLiteral("192.0.2.1");

  private static final UserAgentPatterns PATTERNS =
      new UserAgentPatterns(List.of("^curl", "<java>", "gecko*like*;", "bot$"));
  private static final Pattern SAME_PATTERNS =
      Pattern.compile("(?s)^curl|(?<!\\pL)java(?!\\pL)|gecko.*like.*;|bot\\z");

  /** A well-formed entry of Accept-Language (RFC 9110). */
  private static final Pattern LANGUAGE =
      Pattern.compile(
          "(?i)[ \t]*([a-z]{2,3})(?:-[a-z0-9-]+)?(?:[ \t]*;[ \t]*q=(0(?:\\.\\d{0,3})?|1(?:\\.0{0,3})?))?[ \t]*");

  private static final Pattern IPV4 =
      Pattern.compile("N\\.N\\.N\\.N".replace("N", "(25[0-5]|(2[0-4]|1\\d|[1-9]|)\\d)"));
  private static final Pattern WELL_ENCODED = Pattern.compile("(?:[^%]|%\\p{XDigit}{2})*+");

  @Override
  public List<byte[]> seeds() throws IOException {
    List<String> seeds =
        new ArrayList<>(
            List.of(
                "U" + UserAgents.CHROME_ANDROID + "\n\"Brave\";v=\"1\", \"Opera\"\n\"Android\"\n?1",
                "Ucurl Java/25 gecko like; Cubot ms-office Slackbot",
                "Rhttps://me:pw@WWW.a.example.:443/(S(1))/a;jsessionid=1/b;c?q#f",
                "Randroid-app://com.slack/",
                "Lde-CH, de;q=0, en ;Q=0.85,fr;q=1.0\nde",
                "L*;q = 0.1,zh-Hant-TW\nzh-hant-tw",
                "I192.0.2.255\n192.0.2.128/25",
                "I0.0.0.0",
                "I10.100.200.0:80",
                "I2001:db8::1\n2001:db8::/33",
                "I[::ffff:192.0.2.1]:80\n::ffff:192.0.2.1",
                "Qa=1&b+c=%C3%A4%ff&&d&e=%2"));
    Files.readAllLines(Path.of("goto-core/src/test/resources/visitor/user-agents.txt")).stream()
        .filter(line -> !line.startsWith("#"))
        .forEach(line -> seeds.add("U" + List.of(line.split(" ", 5)).getLast()));
    Map<String, ?> place = Map.of("names", Map.of("en", "Berlin"));
    for (Map<String, ?> facts :
        List.<Map<String, ?>>of(
            Map.of(
                "country", Map.of("iso_code", "DE"), "subdivisions", List.of(place), "city", place),
            Map.of("country_code", "DE", "region", "Berlin", "city", "Berlin"))) {
      seeds.add(
          "G"
              + new String(
                  new TinyMmdb(4).put(ADDRESS.getAddress(), 3, facts).bytes(), ISO_8859_1));
    }
    return seeds.stream().map(seed -> seed.getBytes(ISO_8859_1)).toList();
  }

  @Override
  public void check(byte[] input) throws IOException {
    if (input.length == 0) {
      return;
    }
    byte[] rest = InputParts.rest(input);
    String[] lines = (new String(rest, UTF_8) + "\n\n\n").split("\n", -1);
    switch (input[0]) {
      case 'U' -> checkUserAgent(lines[0], new ClientHints(lines[1], lines[2], lines[3]));
      case 'L' -> {
        checkLanguages(lines[0]);
        checkLanguageRange(lines[0], lines[1]);
      }
      case 'R' -> checkReferrer(lines[0]);
      case 'Q' -> checkQuery(lines[0]);
      case 'G' -> checkDatabase(rest);
      default -> checkAddress(lines[0], lines[1]);
    }
  }

  private static void checkUserAgent(String text, ClientHints hints) {
    UserAgent agent = UserAgent.of(text, hints);
    assertThat(agent.browser() + agent.system() + agent.device()).matches("[a-z]{0,30}");
    assertThat(!Visitor.isPreviewBot(text) || agent.isBot()).isTrue();
    assertThat(!Visitor.isCardBot(text) || Visitor.isPreviewBot(text)).isTrue();
    assertThat(UserAgent.of("NewBot/1 " + text, hints).isBot()).isTrue();
    // Headers are decoded as Latin-1.
    String header = new String(Visitor.truncated(text).getBytes(ISO_8859_1), ISO_8859_1);
    String lower = header.toLowerCase(Locale.ROOT);
    assertThat(PATTERNS.matches(lower)).isEqualTo(SAME_PATTERNS.matcher(lower).find());
  }

  /** A referrer has no private parts, and stays the same when it is exported and imported. */
  private static void checkReferrer(String url) {
    Referrer referrer = Referrer.of(url);
    assertThat(referrer.host()).matches("[a-z0-9_.-]{0,253}");
    assertThat(referrer.page()).matches("[!-~&&[^?#]]{0,512}").doesNotContainPattern(";[^/]*=");
    assertThat(Referrer.of(url + "?me@b.example/")).isEqualTo(referrer);
    String exported = referrer.page().isEmpty() ? referrer.host() : referrer.page();
    assertThat(Referrer.of("https://" + exported)).isEqualTo(referrer);
  }

  private static void checkLanguages(String header) {
    String preferred = PreferredLanguage.of(header);
    assertThat(preferred).matches("([a-z]{2,3})?");
    String expected = "";
    BigDecimal highest = BigDecimal.ZERO;
    for (String entry : header.split(",", -1)) {
      Matcher language = LANGUAGE.matcher(entry);
      if (header.length() > AcceptedLanguages.MAX_FIELD_CHARS || !language.matches()) {
        return;
      }
      BigDecimal weight = new BigDecimal(language.group(2) == null ? "1" : language.group(2));
      if (weight.compareTo(highest) > 0) {
        expected = language.group(1).toLowerCase(Locale.ROOT);
        highest = weight;
      }
    }
    assertThat(preferred).isEqualTo(expected);
  }

  private static void checkLanguageRange(String header, String text) {
    LanguageRange range;
    try {
      range = LanguageRange.parse(text);
    } catch (IllegalArgumentException e) {
      assertThat(e).hasMessageContaining("is not a valid language tag");
      return;
    }
    assertThat(LanguageRange.parse(range.toString())).isEqualTo(range);
    assertThat(range.isAcceptedBy(text + "," + header)).isTrue();
    boolean isAccepted = range.isAcceptedBy(header);
    assertThat(PreferredLanguage.among(List.of(text), header)).isEqualTo(isAccepted ? 0 : -1);
    assertThat(range.rankIn(header)).isBetween(0L, isAccepted ? Long.MAX_VALUE : 0);
  }

  private static void checkAddress(String text, String block) {
    assertThat(IpAddressParser.parseDotted(text) != null).isEqualTo(IPV4.matcher(text).matches());
    InetAddress address = IpAddressParser.parseWithPort(text);
    InetAddress plain = IpAddressParser.parse(text);
    if (plain != null) {
      assertThat(plain).isEqualTo(address).isEqualTo(InetAddress.ofLiteral(text));
    }
    if (address != null) {
      assertThat(IpAddressParser.parse(address.getHostAddress())).isEqualTo(address);
      checkBlock(block, address);
    }
  }

  private static void checkBlock(String text, InetAddress address) {
    AddressBlock block;
    try {
      block = AddressBlock.parse(text);
    } catch (IllegalArgumentException e) {
      assertThat(e.getMessage()).startsWith('"' + text + '"');
      return;
    }
    String[] parts = text.split("/", 2);
    byte[] network = requireNonNull(IpAddressParser.parse(parts[0])).getAddress();
    int hostBits = parts.length == 1 ? 0 : 8 * network.length - Integer.parseInt(parts[1]);
    BigInteger difference = new BigInteger(1, network).xor(new BigInteger(1, address.getAddress()));
    assertThat(block.contains(address))
        .isEqualTo(
            network.length == address.getAddress().length && difference.bitLength() <= hostBits);
  }

  private static void checkQuery(String text) {
    String encoded = URLEncoder.encode(text, UTF_8);
    assertThat(QueryParameters.of(encoded + "=" + encoded + "&" + text).has(text, text)).isTrue();
    if (WELL_ENCODED.matcher(text).matches()) {
      assertThat(QueryParameters.decode(text)).isEqualTo(URLDecoder.decode(text, UTF_8));
    }
  }

  private static void checkDatabase(byte[] content) throws IOException {
    Path file = Files.write(Files.createTempFile("fuzz", ".mmdb"), content);
    try {
      CountryLookup.Match match = GeoIpFile.open(file, List.of(), true).locate(ADDRESS);
      assertThat(match.prefixLength()).isBetween(0, 32);
      assertThat(match.location().country()).matches("([A-Z]{2})?");
      assertThat(match.location().region() + match.location().city()).matches("\\P{Cc}{0,200}");
    } catch (IOException e) {
      assertThat(e).hasMessageStartingWith(file + " is ");
    } finally {
      Files.delete(file);
    }
  }
}

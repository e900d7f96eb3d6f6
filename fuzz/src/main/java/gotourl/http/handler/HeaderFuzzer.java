package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.api.message.ApiRequest.Parameter;
import gotourl.fuzz.FuzzTarget;
import gotourl.http.message.Form;
import gotourl.http.message.Header;
import gotourl.http.message.PercentDecoder;
import gotourl.http.message.QueryString;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.UrlField;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.ProxyHeaderDecoder;
import gotourl.http.proxy.TrustedProxies;
import gotourl.outbound.oidc.SignInFlow;
import gotourl.visitor.IpAddressParser;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the parsers for the parts of a request. The first byte of an input selects one. */
final class HeaderFuzzer implements FuzzTarget {
  private static final TrustedProxies PROXIES =
      TrustedProxies.parse("10.0.0.0/8")
          .withUserHeaders("User", "Groups", ",")
          .withCountryHeader("Country");
  private static final Peer PROXY = peer("10.0.0.1");
  private static final Peer CLIENT = peer("203.0.113.7");

  private static final String SIGNATURE = "\r\n\r\n\0\r\nQUIT\n";
  private static final Pattern PROXY_LINE =
      Pattern.compile(
          "PROXY (?:UNKNOWN(?: [^\r\n]*)?|TCP[46] ([\\p{XDigit}.:]+) [\\p{XDigit}.:]+ (\\d{1,5}) (\\d{1,5}))\r\n");
  private static final Pattern BROKEN_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
  private static final String MULTIPART = "multipart/form-data; boundary=b";

  private final InMemoryServer server = new InMemoryServer();
  private final Router router = server.newRouter();

  HeaderFuzzer() throws IOException {
    server.require(
        "POST",
        "/links",
        "{\"shortCode\":\"locked\",\"longUrl\":\"https://example.org/\",\"password\":\"open sesame\"}");
  }

  private static Peer peer(String address) {
    return Peer.of(new InetSocketAddress(InetAddress.ofLiteral(address), 1), false, PROXIES);
  }

  @Override
  public List<byte[]> seeds() {
    return Stream.of(
            "pPROXY TCP4 192.0.2.1 10.0.0.1 65535 80\r\nGET",
            "pPROXY TCP6 2001:db8::1 ::ffff:10.0.0.1 1 0\r\nGET",
            "pPROXY UNKNOWN a\r\nGET",
            "p" + SIGNATURE + "!\u0011\0\u000faaaabbbbccddtlvGET",
            "p" + SIGNATURE + "!!\0$" + "a".repeat(40),
            "p" + SIGNATURE + "!1\0\u00d8" + "a".repeat(220),
            "p" + SIGNATURE + " \0\0\0GET",
            "f192.0.2.1:80, [2001:db8::1]:443,::ffff:10.0.0.2, 10.0.0.3",
            "fhttp, https",
            "fde",
            "fsales|a,b",
            "qa=b+c&%C3%a4=%F0%9F%98%80&&d&e==/%2F",
            "qcode=a&url=https://example.org/Q&A?a=1+2&b=%20&title=c",
            "qaction=shorturl&url=https:%2F%2Fexample.org%3Fa%3D1&longUrl=a?b&format=json",
            "ma\r\n\r\n--c\u00c3\u00a4",
            "ca=b; goto-80=token, goto-80-oidc-a="
                + new SignInFlow("a", Instant.EPOCH, "/", true, "").cookie(),
            "rGET /none\nAccept: text/html;q=0.9,text/*;q=0.1,*/*\nAccept-Language: zh-TW;q=0.5,de",
            "rGET /menu/a%2Fb?a=1\nOrigin: https://app.example\nSec-Purpose: other\nHost: goto.example:80",
            "rGET /docs+\nAccept: text/html",
            "rGET /-/goto.css\nAccept-Encoding: br, gzip;q=0.0\nIf-None-Match: W/\"a\"",
            "rGET /-/search?q=menu+a%20b&domain=goto.example",
            "rGET /-/suggest?q=http://goto.example/docs",
            "rGET /locked\nAuthorization: Basic YTpvcGVuIHNlc2FtZQ==",
            "rPOST /locked\nAccept: text/html\nContent-Type: "
                + Form.URL_ENCODED
                + "\n\npassword=a&referrer=https://example.org/<x-y>",
            "rGET /add?code=<x-y>&url=https://example.org/<x-y>\nAccept: text/html\nSec-Fetch-Site: none",
            "rPOST /add\nOrigin: http://goto.example\nContent-Type: "
                + MULTIPART
                + "\n\n"
                + multipart("https://example.org/"))
        .map(seed -> seed.getBytes(ISO_8859_1))
        .toList();
  }

  @Override
  public void check(byte[] input) {
    if (input.length == 0) {
      return;
    }
    String text = new String(input, 1, input.length - 1, ISO_8859_1);
    switch (input[0]) {
      case 'p' -> checkProxyHeader(text);
      case 'f' -> checkForwarding(text);
      case 'q' -> checkQuery(text);
      case 'm' -> checkMultipart(text);
      case 'c' ->
          InMemoryServer.request("GET /\nCookie: " + text, Map.of()).ifPresent(this::checkCookies);
      default -> InMemoryServer.request(text, Map.of()).ifPresent(this::checkPage);
    }
  }

  /** The result of a PROXY header. {@code rest} is null if it is incomplete or malformed. */
  private record Proxied(Peer peer, @Nullable String rest) {}

  /** An accepted header has the length and the source that the specification gives it. */
  private static void checkProxyHeader(String text) {
    Proxied result = readProxyHeader(text, text.length());
    assertThat(readProxyHeader(text, 1)).isEqualTo(result);
    if (result.rest == null) {
      assertThat(result.peer).isEqualTo(PROXY);
      return;
    }
    int length = 0;
    InetAddress source = PROXY.address();
    if (text.startsWith("PROXY ")) {
      Matcher line = PROXY_LINE.matcher(text);
      assertThat(line.lookingAt() && line.end() <= 107).as("a valid line").isTrue();
      length = line.end();
      if (line.group(1) != null) {
        source = InetAddress.ofLiteral(line.group(1));
        assertThat(Integer.parseInt(line.group(2)) | Integer.parseInt(line.group(3)))
            .isLessThan(1 << 16);
      }
    } else if (text.startsWith(SIGNATURE)) {
      length = 16 + 256 * text.charAt(14) + text.charAt(15);
      source =
          switch (256 * text.charAt(12) + text.charAt(13)) {
            case 0x2111 -> IpAddressParser.of(text.substring(16, 20).getBytes(ISO_8859_1));
            case 0x2121 -> IpAddressParser.of(text.substring(16, 32).getBytes(ISO_8859_1));
            case 0x2131 -> null;
            default -> source;
          };
    }
    assertThat(result.rest).isEqualTo(text.substring(length));
    assertThat(result.peer.address()).isEqualTo(source);
    assertThat(result.peer.trusted())
        .isEqualTo(source != null && source.getHostAddress().startsWith("10."));
  }

  private static Proxied readProxyHeader(String text, int readSize) {
    List<Peer> peers = new ArrayList<>(List.of(PROXY));
    EmbeddedChannel channel = new EmbeddedChannel(new ProxyHeaderDecoder(PROXY, peers::add));
    byte[] bytes = text.getBytes(ISO_8859_1);
    for (int at = 0; at < bytes.length && channel.isOpen(); at += readSize) {
      channel.writeInbound(Unpooled.wrappedBuffer(bytes, at, readSize));
    }
    StringBuilder rest = new StringBuilder();
    channel.inboundMessages().forEach(read -> rest.append(((ByteBuf) read).toString(ISO_8859_1)));
    boolean isDone = channel.isOpen() && channel.pipeline().get(ProxyHeaderDecoder.class) == null;
    channel.finishAndReleaseAll();
    return new Proxied(peers.getLast(), isDone ? rest.toString() : null);
  }

  /** No header changes who the client is, whether it connects directly or through proxies. */
  private static void checkForwarding(String text) {
    assertThat(CLIENT.client(_ -> text)).isEqualTo(CLIENT.client(_ -> ""));
    assertThat(CLIENT.clientAddress(_ -> text)).isEqualTo(CLIENT.address());
    assertThat(CLIENT.user(_ -> text)).isEmpty();
    assertThat(CLIENT.country(_ -> text)).isEmpty();
    assertThat(PROXY.clientAddress(_ -> text + ", 203.0.113.7")).isEqualTo(CLIENT.address());
    assertThat(PROXY.clientAddress(_ -> text + ",203.0.113.7,10.0.0.2"))
        .isEqualTo(CLIENT.address());
    assertThat(PROXY.claimsHttps(_ -> text + ",http")).isFalse();
    assertThat(
            PROXY.isClientDoubtful(name ->
                Peer.FORWARDED_FOR.contentEquals(name) ? text + ",203.0.113.7,192.168.0.1" : text))
        .isTrue();

    Peer.ClientAddress reported = PROXY.client(_ -> text);
    assertThat(PROXY.forwardedAddress(reported.text())).isEqualTo(reported.address());
    assertThat(PROXY.country(_ -> text)).matches("([A-Z]{2})?");
    PROXY.user(_ -> text).ifPresent(user -> assertThat(user.groups()).noneMatch(String::isBlank));
  }

  private static void checkQuery(String text) {
    assertThat(PercentDecoder.decodeField(text)).isEqualTo(decodeWithJdk(text));
    assertThat(PercentDecoder.decode(text + "00", 0, text.length()))
        .isEqualTo(decodeWithJdk(text.replace("+", "%2B")));
    List<Parameter> parameters = QueryString.parameters(text);
    assertThat(parameters == null).isEqualTo(decodeWithJdk(text) == null);
    assertThat(QueryString.parameters(Request.escape(text, ""))).isEqualTo(parameters);
    assertThat(Form.bodyFields(post(Form.URL_ENCODED, text), body -> body) == null)
        .isEqualTo(parameters == null);

    String url = "https://example.org/" + text;
    assertThat(post(Form.URL_ENCODED, "url=" + URLEncoder.encode(url, UTF_8) + "&a=b").form().url())
        .isEqualTo(new Form.Value(url));
    for (UrlField field : List.of(UrlField.ADD, UrlField.SHLINK, UrlField.YOURLS)) {
      // An API key never becomes part of a URL that was sent without encoding.
      assertThat(field.read(text + "&signature=key").fields()).endsWith("&signature=key");
      // Without encoding, escapes belong to the URL, and cannot complete a raw UTF-8 sequence.
      assertThat(
              parameters == null
                  || utf8(text) == null
                  || QueryString.parameters(field.read(text).fields()) != null)
          .as("still well-formed")
          .isTrue();
    }
  }

  private static @Nullable String decodeWithJdk(String text) {
    return BROKEN_ESCAPE.matcher(text).find() ? null : utf8(URLDecoder.decode(text, ISO_8859_1));
  }

  private static @Nullable String utf8(String bytes) {
    String text = new String(bytes.getBytes(ISO_8859_1), UTF_8);
    return new String(text.getBytes(UTF_8), ISO_8859_1).equals(bytes) ? text : null;
  }

  private static void checkMultipart(String value) {
    Request request = post(MULTIPART, multipart(value));
    List<Map.Entry<String, String>> fields = Form.bodyFields(request, body -> body);
    if (!("\r\n" + value).contains("\r\n--b")) {
      String text = utf8(value);
      assertThat(fields).isEqualTo(text == null ? null : List.of(Map.entry(Form.URL, text)));
      assertThat(request.form().url())
          .isEqualTo(text == null ? new Form.Malformed() : new Form.Value(text));
    }
  }

  private static String multipart(String url) {
    return "--b\r\nContent-Disposition: form-data; name=\"url\"\r\n\r\n" + url + "\r\n--b--";
  }

  private static Request post(String type, String body) {
    return InMemoryServer.request("POST /add\n\n" + body, Map.of("Content-Type", type))
        .orElseThrow();
  }

  /** Other cookies do not hide the session, and cannot add attributes to a Set-Cookie header. */
  private void checkCookies(Request request) {
    assertThat(server.cookies.token(request)).doesNotContain(";", ",");
    SignInFlow flow = new SignInFlow("seed", Instant.EPOCH, "/", false, "");
    for (Header header : new FlowCookies(server.cookies).add(request, flow)) {
      assertThat(header.value())
          .matches("[\\w-]+=[\\w-]*; Path=/; HttpOnly; SameSite=Lax; Max-Age=\\d+");
    }
    String others = request.header("Cookie");
    if (!others.contains("goto-80=")) {
      Request signedIn =
          InMemoryServer.request("GET /\nCookie: " + others + "; goto-80=a", Map.of())
              .orElseThrow();
      assertThat(server.cookies.token(signedIn)).isEqualTo("a");
    }
  }

  /** No request fails, or adds a header or markup to its response or a line to the access log. */
  private void checkPage(Request request) {
    Response response = InMemoryServer.whole(router.route(request)).head();
    InMemoryServer.checkHead(response);
    if (response.header("Content-Type").orElse("").equals(Response.HTML)) {
      assertThat(response.text()).doesNotContain("<x-y");
    }
    assertThat(RedactedTarget.of(request)).matches("/[!-~\\x80-\\xff]*");
  }
}

package gotourl.http.redirect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer.Setup;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the list of all links that can redirect to a site. */
public class TargetHostListTest {

  private final VisitedServer site = new VisitedServer(Setup.USUAL);

  protected TargetHostListTest() throws IOException {}

  @AfterEach
  void close() {
    site.close();
  }

  @Test
  void everyUrlOfALinkCountsHoweverTheHostIsWritten() throws IOException {
    site.call("POST", "domains", "'name': 'other.example'");
    add("target", "https://SPÄM.example.:8443/", "'aliases': ['alias']");
    add("similar", "https://nospäm.example/xn--spm-rla.example", "'title': 'späm.example'");
    add("moved", "https://späm.example/", "'aliases': ['outdated']");
    site.call("PATCH", "links/moved", "'longUrl': 'https://[2001:db8::1]/'");
    site.add(
        "rule",
        "'rules': [{'longUrl': 'https://a.b.späm.example/', 'conditions': [{'type': 'device', 'value': 'ios'}]}]");
    site.add("template", "'template': 'https://Späm.example/{1}', 'archived': true");
    site.add("expired", "'expiredUrl': 'https://www.späm.example/', 'domain': 'other.example'");

    for (String host :
        List.of(
            "späm.example",
            " XN--SPM-RLA.example. ",
            "späm.example:80",
            "späm.example/?to=https://a.example",
            "hxxps://user@Späm.example:8443/a?b#c")) {
      assertThat(codes(host)).as(host).containsExactly("expired", "template", "rule", "target");
    }
    assertThat(codes("b.späm.example")).containsExactly("rule");
    assertThat(codes("2001:db8:0::1")).containsExactly("moved");
    assertThat(codes("example")).hasSize(5);
    String replacement = "'mode': 'host', 'find': 'a.example', 'replace': 'new.example'";
    assertThat(
            site.call("POST", "replacements/preview?targetHost=b.xn--spm-rla.example", replacement)
                .field("replaced"))
        .isEqualTo(1L);
  }

  @Test
  void anInvalidHostIsAnErrorInsteadOfAnEmptyList() throws IOException {
    for (String host : List.of("", "a b", "*.a.example", ".example", "a[.]example", "https://")) {
      assertThat(list(host).status()).as(host).isEqualTo(400);
    }
  }

  private void add(String code, String target, String fields) throws IOException {
    site.call(
        "POST", "links", "'shortCode': '%s', 'longUrl': '%s', %s".formatted(code, target, fields));
  }

  private Reply list(String host) throws IOException {
    return site.send("GET", "links?targetHost=" + URLEncoder.encode(host, UTF_8), "");
  }

  private List<String> codes(String host) throws IOException {
    return list(host).list("links").stream()
        .map(link -> String.valueOf(link.get("shortCode")))
        .toList();
  }
}

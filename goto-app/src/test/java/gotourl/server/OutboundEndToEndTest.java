package gotourl.server;

import static gotourl.support.Eventually.await;
import static gotourl.support.LoopbackSite.gzip;
import static gotourl.support.LoopbackSite.html;
import static gotourl.support.LoopbackSite.respond;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Eventually;
import gotourl.support.GotoProcess;
import gotourl.support.LoopbackSite;
import gotourl.visitor.TinyMmdb;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packaged server against a loopback site, which is the target of every link. */
@Tag("process")
@Tag("slow")
class OutboundEndToEndTest {

  @TempDir private Path dir;
  private final LoopbackSite site = new LoopbackSite();
  private final HttpClient http = HttpClient.newHttpClient();

  @AfterEach
  void close() {
    http.close();
    site.close();
  }

  @Test
  void fetchesTitlesIconsAndTheGeoIpDatabase() throws Exception {
    site.on(
        "/page",
        respond(
            200,
            gzip("<title>Caf&eacute;</title>".getBytes(UTF_8)),
            "Content-Type",
            "text/html",
            "Content-Encoding",
            "gzip"));
    site.on("/", html("<link rel=icon href=/logo.png>"));
    site.on("/logo.png", respond(200, HexFormat.of().parseHex("89504e470d0a1a0a0000000d49484452")));
    site.on("/geo", respond(200, gzip(germanLoopback())));
    try (GotoProcess server =
        GotoProcess.serve(
            dir,
            "-outbound",
            "-outbound-allow=127.0.0.1",
            "-host=go.example",
            "-geoip-url=" + url("/geo?key=SECRET"))) {
      create(server, "once", "/once", ", \"maxVisits\": 1");
      create(
          server,
          "page",
          "/page",
          ", \"rules\": [{\"longUrl\": \"%s\", \"conditions\": [{\"type\": \"country\", \"value\": \"DE\"}]}]"
              .formatted(url("/de")));
      await(
          () -> send(api(server, "links/page")).body(),
          link -> link.contains("\"title\":\"Café\""));
      Eventually.until(
          "the icon is requested",
          () -> site.requests().stream().anyMatch(request -> request.target().equals("/logo.png")));

      create(server, "edited", "/untitled", "");
      String edit = "{\"longUrl\": \"" + url("/page") + "\"}";
      send(api(server, "links/edited").method("PATCH", HttpRequest.BodyPublishers.ofString(edit)));
      await(
          () -> send(api(server, "links/edited")).body(),
          link -> link.contains("\"title\":\"Café\""));

      server.err().await(line -> line.contains("downloaded the GeoIP database"));
      HttpResponse<String> visit =
          send(HttpRequest.newBuilder(URI.create("http://" + server.address() + "/page")));
      assertThat(visit.headers().firstValue("Location")).hasValue(url("/de"));

      assertThat(send(api(server, "server")).body()).contains("geoip-url").doesNotContain("SECRET");
      assertThat(server.terminate().exitCode()).isZero();
      assertThat(server.err().all()).noneMatch(line -> line.contains("SECRET"));
    }
    assertThat(site.requests())
        .allMatch(request -> request.headers().getFirst("User-Agent").contains("Goto/"));
    assertThat(site.takeTargets())
        .isSubsetOf("/geo?key=SECRET", "/page", "/untitled", "/", "/logo.png");
  }

  @Test
  void loadsNothingWithoutTheSetting() throws Exception {
    List<String> logging = List.of("env", "JDK_JAVA_OPTIONS=-Xlog:class+load:file=classes.log");
    try (GotoProcess server = GotoProcess.serve(logging, dir, "-host=go.example")) {
      create(server, "page", "/page", "");
      assertThat(server.terminate().exitCode()).isZero();
    }
    assertThat(Files.readAllLines(dir.resolve("classes.log")))
        .anyMatch(line -> line.contains("gotourl.link.service.Shortener"))
        .noneMatch(
            line -> line.matches(".* (gotourl\\.outbound|org\\.jsoup|org\\.apache\\.hc)\\..*"));
    assertThat(site.requests()).isEmpty();
    assertThat(dir.resolve("goto-data").resolve(OutboundSetup.DIRECTORY)).doesNotExist();
  }

  private byte[] germanLoopback() throws IOException {
    Path file = dir.resolve("source.mmdb");
    new TinyMmdb(4)
        .put(new byte[] {127, 0, 0, 0}, 8, Map.of("country", Map.of("iso_code", "DE")))
        .write(file, 0);
    return Files.readAllBytes(file);
  }

  private String url(String path) {
    return site.url("127.0.0.1", path);
  }

  private void create(GotoProcess server, String code, String path, String moreFields)
      throws Exception {
    String link =
        "{\"shortCode\": \"%s\", \"longUrl\": \"%s\"%s}".formatted(code, url(path), moreFields);
    assertThat(
            send(api(server, "links").POST(HttpRequest.BodyPublishers.ofString(link))).statusCode())
        .isEqualTo(201);
  }

  private HttpRequest.Builder api(GotoProcess server, String path) throws Exception {
    String key = Files.readString(dir.resolve("goto-data").resolve(AdminApiKey.FILE)).strip();
    return HttpRequest.newBuilder(URI.create("http://" + server.address() + "/-/api/v1/" + path))
        .header("Authorization", "Bearer " + key)
        .header("Content-Type", "application/json");
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return http.send(
        request.version(HttpClient.Version.HTTP_1_1).build(), HttpResponse.BodyHandlers.ofString());
  }
}

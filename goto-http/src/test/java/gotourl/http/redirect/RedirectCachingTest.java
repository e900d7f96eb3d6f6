package gotourl.http.redirect;

import static gotourl.http.redirect.VisitedServer.TARGET;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.NginxProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no cache keeps a redirect, unless the link allows it. */
class RedirectCachingTest {

  @ParameterizedTest
  @ValueSource(ints = {301, 302, 303, 307, 308})
  void everyWriterOfAPlainRedirectForbidsCaching(int status) throws IOException {
    try (VisitedServer site = new VisitedServer(Setup.USUAL.redirect(status));
        FrameClient http2 = FrameClient.connect(site.server.address())) {
      site.add("menu.pdf", "");

      // A query or a Content-Length header bypasses a fast path.
      for (String path : List.of("/menu.pdf", "/menu.pdf?a=b", "/menu.pdf/")) {
        for (String header : List.of("X: y", "Content-Length: 0")) {
          Response response = site.get(path, header);
          assertThat(response.status()).isEqualTo(status);
          assertThat(response.one("Cache-Control")).as(path + header).isEqualTo("no-store");
        }
        assertThat(http2.answer(http2.request("GET", path)).field("cache-control"))
            .as(path)
            .isEqualTo("no-store");
      }
    }
  }

  @Test
  @Tag("nginx")
  void aCachingProxyPassesOnEveryVisit(@TempDir Path directory) throws IOException {
    try (VisitedServer site = new VisitedServer(Setup.USUAL);
        NginxProcess nginx = cachingProxy(directory, site.server)) {
      site.add("menu.pdf", "");
      site.add("cached.pdf", "'cacheSeconds': 600");

      assertThat(clicksOfFiveVisits(site, nginx, "/menu.pdf")).isEqualTo(5);
      assertThat(clicksOfFiveVisits(site, nginx, "/cached.pdf")).isEqualTo(1);
      site.call("PATCH", "links/menu.pdf", "'enabled': false");
      assertThat(visit(nginx, "/menu.pdf").status()).isEqualTo(404);
    }
  }

  /** Starts a proxy that keeps redirects without instructions, as Cloudflare does. */
  private static NginxProcess cachingProxy(Path directory, TestServer server) throws IOException {
    return NginxProcess.serve(
        directory,
        """
        proxy_cache_path cache keys_zone=links:1m use_temp_path=off;
        server {
          listen 80;
          location / {
            proxy_pass http://127.0.0.1:%d;
            proxy_http_version 1.1;
            proxy_cache links;
            proxy_cache_valid 302 20m;
          }
        }
        """
            .formatted(server.address().getPort()));
  }

  private static int clicksOfFiveVisits(VisitedServer site, NginxProcess nginx, String path)
      throws IOException {
    for (int i = 0; i < 5; i++) {
      assertThat(visit(nginx, path).one("Location")).isEqualTo(TARGET);
    }
    return site.clicks.take().size();
  }

  private static Response visit(NginxProcess nginx, String path) throws IOException {
    try (RawClient client = new RawClient(nginx.address())) {
      client.send(TestServer.request("GET", path));
      return client.read();
    }
  }
}

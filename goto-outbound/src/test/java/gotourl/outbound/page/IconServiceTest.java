package gotourl.outbound.page;

import static gotourl.support.LoopbackSite.html;
import static gotourl.support.LoopbackSite.respond;
import static gotourl.support.LoopbackSite.status;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.service.SiteIcons.Icon;
import gotourl.link.service.SiteIcons.NoIcon;
import gotourl.link.service.SiteIcons.Result;
import gotourl.link.url.RequestUrl;
import gotourl.link.url.TargetHost;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.SiteClient;
import gotourl.support.LoopbackSite;
import gotourl.support.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IconServiceTest {

  private static final byte[] PNG = HexFormat.of().parseHex("89504e470d0a1a0a0000000d49484452");
  private static final byte[] ICO = HexFormat.of().parseHex("00000100010010100000010020006804");

  @TempDir private Path directory;
  private volatile Instant now = Instant.parse("2026-03-01T12:00:00Z");
  private final LoopbackSite site = new LoopbackSite();
  private final OutboundClient client = LoopbackSite.client();

  @AfterEach
  void close() {
    client.close();
    site.close();
  }

  @Test
  void theDeclaredIconIsCachedAcrossRestartsAndKeptIfTheSiteFails() {
    site.on("/", html("<link rel=icon href=/logo>"));
    site.on("/logo", respond(200, PNG, "Content-Type", "text/html"));
    try (IconService icons = service()) {
      assertIcon(get(icons, "site.test"), "image/png", PNG);
    }
    assertThat(site.takeTargets()).containsExactly("/", "/logo");
    for (int days : new int[] {29, 2, 1}) {
      now = now.plus(Duration.ofDays(days));
      site.on("/", status(500));
      try (IconService icons = service()) {
        assertIcon(get(icons, "site.test"), "image/png", PNG);
      }
      assertThat(site.takeTargets())
          .isEqualTo(days == 2 ? List.of("/", "/favicon.ico") : List.of());
    }
  }

  @Test
  void scriptableAndOversizedImagesAreSkipped() {
    site.on("/", html("<link rel=icon href=/a><link rel=icon href=/b><link rel=icon href=/c>"));
    site.on(
        "/a",
        respond(200, "<svg onload='alert(1)'/>".getBytes(UTF_8), "Content-Type", "image/png"));
    site.on("/b", respond(200, Arrays.copyOf(PNG, IconFiles.MAX_ICON_BYTES + 1)));
    site.on("/favicon.ico", respond(200, ICO));
    try (IconService icons = service()) {
      assertIcon(get(icons, "site.test"), "image/x-icon", ICO);
    }
    assertThat(site.takeTargets()).containsExactly("/", "/a", "/b", "/favicon.ico");
  }

  @Test
  void aMissingIconIsRememberedForAWhile() {
    site.on("/favicon.ico", html("<!doctype html><title>Not found</title>"));
    try (IconService icons = service()) {
      assertThat(get(icons, "site.test")).isEqualTo(NoIcon.MISSING);
      assertThat(get(icons, "own.test")).isEqualTo(NoIcon.MISSING);
      site.on("/favicon.ico", respond(200, ICO));
      assertThat(get(icons, "site.test")).isEqualTo(NoIcon.MISSING);
      assertThat(site.takeTargets()).containsExactly("/", "/favicon.ico");
      now = now.plus(Duration.ofDays(1));
      assertIcon(get(icons, "site.test"), "image/x-icon", ICO);
    }
  }

  @Test
  void prefetchingRevealsNoPath() {
    try (IconService icons = service()) {
      icons.prefetch(RequestUrl.parse(site.url("/private?token=1")).orElseThrow());
    }
    assertThat(site.takeTargets()).containsExactly("/", "/favicon.ico");
  }

  @Test
  void slowSitesDoNotHoldUpCallersAndFetchesAreLimited() {
    CompletableFuture<Void> released = new CompletableFuture<>();
    site.on("/", _ -> released.join());
    try (IconService icons = service(Duration.ofMillis(50))) {
      for (int i = 0; i < IconService.MAX_FETCHES + 20; i++) {
        icons.prefetch(RequestUrl.parse(site.url(i + ".test", "/")).orElseThrow());
      }
      assertThat(Stream.of("0.test", "100.test", "new.test").map(host -> get(icons, host)))
          .containsOnly(NoIcon.PENDING);
      released.complete(null);
    }
    assertThat(site.requests()).hasSize(IconService.MAX_FETCHES);
  }

  @Test
  void aFullCacheEvictsItsOldestEntries() throws IOException {
    IconFiles files = new IconFiles(directory, 10, () -> now);
    for (int i = 0; i < 25; i++) {
      now = now.plusSeconds(1);
      files.write("host" + i, Optional.empty());
    }
    assertThat(directory.toFile().list()).hasSize(10);
    assertThat(files.read("host14").isFresh()).isFalse();
    assertThat(files.read("host15").isFresh()).isTrue();
  }

  private IconService service() {
    return service(Duration.ofMinutes(1));
  }

  private IconService service(Duration maxWait) {
    return new IconService(
        new SiteClient(client, site.policy(), new MemoryStore().domains(), () -> now),
        directory,
        () -> now,
        maxWait,
        // The service gets two home page URLs for each host. The first always fails, which tests
        // the fallback to the second.
        host ->
            Stream.of("gone.test", host)
                .map(name -> RequestUrl.parse(site.url(name, "/")).orElseThrow())
                .toList());
  }

  private static Result get(IconService icons, String host) {
    return icons.get(new TargetHost(host)).toCompletableFuture().join();
  }

  private static void assertIcon(Result result, String mediaType, byte[] content) {
    assertThat(result).usingRecursiveComparison().isEqualTo(new Icon(mediaType, content));
  }
}

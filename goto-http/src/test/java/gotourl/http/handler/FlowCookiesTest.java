package gotourl.http.handler;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.QuickUserPasswords;
import gotourl.access.SessionStore;
import gotourl.http.message.Request;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.TrustedProxies;
import gotourl.link.url.BaseUrl;
import gotourl.support.CpuTime;
import gotourl.support.KnownSecrets;
import gotourl.support.MemoryCredentials;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.time.InstantSource;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FlowCookiesTest {
  @Test
  void aHeaderFullOfCookiesIsReadInLinearTime() {
    SessionStore sessions =
        QuickUserPasswords.accessServices(new MemoryCredentials(), InstantSource.system())
            .sessions(new KnownSecrets());
    FlowCookies flows =
        new FlowCookies(new SessionCookies(sessions, BaseUrl.parse("goto.example")));
    String header =
        IntStream.range(0, 5_000).mapToObj(i -> "goto-80-oidc-" + i + "=").collect(joining(";"));
    Request request =
        Request.of(
            HttpMethod.GET,
            "/",
            new DefaultHttpHeaders().set("Cookie", header),
            "HTTP/1.1",
            Peer.of(null, false, TrustedProxies.NONE));

    CpuTime cpu = CpuTime.start();
    assertThat(flows.find(request, "state")).isEmpty();
    assertThat(cpu.elapsed()).isLessThan(Duration.ofSeconds(1));
  }
}

package gotourl.http.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.visitor.AddressBlock;
import gotourl.visitor.IpAddressParser;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManagementAccessTest {

  private static final ManagementAccess OFFICE =
      new ManagementAccess(
          Stream.of("127.0.0.1", "10.0.0.0/8", "198.51.100.0/24", "2001:db8::/32")
              .map(AddressBlock::parse)
              .toList(),
          false);

  /** The headers have the form {@code NAME: VALUE}, and are separated by semicolons. */
  private static boolean allows(
      ManagementAccess access, String peer, TrustedProxies proxies, @Nullable String headers) {
    InetAddress address = IpAddressParser.parse(peer);
    return access.allows(
        new Peer(address, false, proxies.trusts(address), proxies),
        name ->
            Stream.of(String.valueOf(headers).split("; ", -1))
                .filter(header -> header.startsWith(name + ": "))
                .map(header -> header.substring(name.length() + 2))
                .findFirst()
                .orElse(""));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a listed client               | true  | 10.1.2.3     | ''        |
          a listed IPv6 client          | true  | 2001:db8::7  | ''        |
          another client                | false | 203.0.113.9  | ''        |
          loopback is not implied       | false | ::1          | ''        |
          a forged header               | false | 203.0.113.9  | ''        | X-Forwarded-For: 10.1.2.3
          a local command               | true  | 127.0.0.1    | 127.0.0.1 |
          a listed client, by proxy     | true  | 127.0.0.1    | 127.0.0.1 | X-Forwarded-For: 10.1.2.3
          a local browser, by proxy     | true  | 127.0.0.1    | 127.0.0.1 | X-Forwarded-For: 127.0.0.1
          another client, by proxy      | false | 127.0.0.1    | 127.0.0.1 | X-Forwarded-For: 203.0.113.9
          a forged first hop            | false | 127.0.0.1    | 127.0.0.1 | X-Forwarded-For: 10.1.2.3, 203.0.113.9
          an untrusted local proxy      | false | 127.0.0.1    | ''        | X-Forwarded-For: 203.0.113.9
          an untrusted load balancer    | false | 127.0.0.1    | 127.0.0.1 | X-Forwarded-For: 203.0.113.9, 10.0.0.5
          a proxy with another header   | false | 127.0.0.1    | 127.0.0.1 | X-Real-IP: 203.0.113.9
          a proxy with no address       | false | 127.0.0.1    | 127.0.0.1 | X-Forwarded-For: unknown
          a proxy that replaces hops    | false | 127.0.0.1    | 127.0.0.1 | X-Forwarded-For: 10.0.0.5; X-Original-Forwarded-For: 203.0.113.9
          a proxy with only Forwarded   | false | 10.0.0.5     | ''        | Forwarded: for=203.0.113.9
          a Cloudflare Worker           | false | 127.0.0.1    | 127.0.0.1 | X-Forwarded-For: 198.51.100.4; CF-Connecting-IP: 2001:db8::103
          PROXY protocol and a header   | true  | 10.1.2.3     | ''        | X-Forwarded-For: 10.1.2.3
          the outbound proxy of a firm  | true  | 198.51.100.4 | ''        | X-Forwarded-For: 192.168.0.7
          """)
  void onlyListedClientsAreAllowed(
      String name, boolean isAllowed, String peer, String trusted, @Nullable String headers) {
    assertThat(allows(OFFICE, peer, TrustedProxies.parse(trusted), headers))
        .as(name)
        .isEqualTo(isAllowed);
  }

  @Test
  void aClientCannotAddAHeaderThatMakesItTheUntrustedLoadBalancer() {
    TrustedProxies proxies = TrustedProxies.parse("127.0.0.1");
    for (String forged : List.of("10.0.0.5", "junk")) {
      String hops = "X-Forwarded-For: %s, 203.0.113.9, 10.0.0.5".formatted(forged);
      assertThat(allows(OFFICE, "127.0.0.1", proxies, hops)).as(forged).isFalse();
      assertThat(allows(OFFICE, "127.0.0.1", proxies, hops + "; CF-Connecting-IP: " + forged))
          .as(forged)
          .isFalse();
    }
  }

  @Test
  void theConfiguredHeaderNamesTheClient() {
    TrustedProxies proxies = TrustedProxies.parse("127.0.0.1").withClientIpHeader("X-Real-IP");
    assertThat(allows(OFFICE, "127.0.0.1", proxies, "X-Real-IP: 10.1.2.3")).isTrue();
    assertThat(allows(OFFICE, "127.0.0.1", proxies, "X-Real-IP: 203.0.113.9")).isFalse();
    assertThat(allows(OFFICE, "127.0.0.1", proxies, "X-Forwarded-For: 10.1.2.3")).isFalse();
    assertThat(allows(OFFICE, "127.0.0.1", proxies, null)).isTrue();
    String twoHops = "X-Real-IP: 10.0.0.5; X-Forwarded-For: 203.0.113.9, 10.0.0.5";
    assertThat(allows(OFFICE, "127.0.0.1", proxies, twoHops)).isFalse();
  }

  @Test
  void aUnixSocketIsAllowedOnlyIfListed() {
    ManagementAccess local = new ManagementAccess(List.of(), true);
    assertThat(allows(OFFICE, "unix", TrustedProxies.NONE, null)).isFalse();
    assertThat(allows(local, "unix", TrustedProxies.NONE, null)).isTrue();
    assertThat(allows(local, "127.0.0.1", TrustedProxies.NONE, null)).isFalse();
    assertThat(allows(local, "unix", TrustedProxies.NONE, "X-Forwarded-For: 203.0.113.9"))
        .isFalse();
  }
}

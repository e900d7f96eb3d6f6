package gotourl.store.clicks.details;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.visitor.CountryLookup;
import gotourl.visitor.CountryLookup.Location;
import gotourl.visitor.GeoIpFile;
import gotourl.visitor.TinyMmdb;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocationCacheTest {

  private static final Location SINGAPORE = new Location("SG", "", "Singapore");
  private static final Location MUMBAI = new Location("IN", "Maharashtra", "Mumbai");
  private static final Location PUNE = new Location("IN", "Maharashtra", "Pune");

  @TempDir private Path directory;

  @Test
  void neighborsInADividedBlockKeepTheirOwnLocations() throws IOException {
    LocationCache cache =
        cache(
            new TinyMmdb(6)
                .put(bytes("192.0.2.0"), 25, facts(SINGAPORE))
                .put(bytes("192.0.2.128"), 26, facts(MUMBAI))
                .put(bytes("2001:db8::"), 49, facts(MUMBAI))
                .put(bytes("2001:db8:0:8000::"), 49, facts(PUNE)));
    assertThat(locate(cache, "192.0.2.192")).isEqualTo(Location.UNKNOWN);
    assertThat(locate(cache, "192.0.2.127")).isEqualTo(SINGAPORE);
    assertThat(locate(cache, "192.0.2.128")).isEqualTo(MUMBAI);
    assertThat(locate(cache, "2001:db8::1")).isEqualTo(MUMBAI);
    assertThat(locate(cache, "2001:db8:0:8000::1")).isEqualTo(PUNE);
  }

  @Test
  void undividedBlocksAreCachedAndShareEqualLocations() throws IOException {
    LocationCache cache =
        cache(
            new TinyMmdb(6)
                .put(bytes("192.0.2.0"), 24, facts(PUNE))
                .put(bytes("2001:db8::"), 48, facts(PUNE)));
    Location first = locate(cache, "192.0.2.1");
    assertThat(first).isEqualTo(PUNE);
    assertThat(locate(cache, "192.0.2.255")).isSameAs(first);
    assertThat(locate(cache, "2001:db8:0:ffff::1")).isSameAs(first);
  }

  @Test
  void ipv4AddressesInIpv6FormDoNotShareABlock() throws IOException {
    LocationCache cache =
        cache(
            new TinyMmdb(6)
                .put(bytes("192.0.2.0"), 24, facts(MUMBAI))
                .put(bytes("198.51.100.0"), 24, facts(PUNE)));
    byte[] mumbai = bytes("::192.0.2.1");
    byte[] pune = bytes("::198.51.100.1");
    assertThat(cache.of(mumbai, 0, 16)).isEqualTo(MUMBAI);
    assertThat(cache.of(pune, 0, 16)).isEqualTo(PUNE);

    mumbai[10] = mumbai[11] = pune[10] = pune[11] = (byte) 0xff;
    assertThat(cache.of(mumbai, 0, 16)).isEqualTo(MUMBAI);
    assertThat(cache.of(pune, 0, 16)).isEqualTo(PUNE);
  }

  @Test
  void startsOverWhenItHoldsTooManyLocations() {
    LocationCache cache =
        new LocationCache(
            new CountryLookup() {
              @Override
              public String of(@Nullable InetAddress address) {
                return "DE";
              }

              @Override
              public Match locate(InetAddress address) {
                return new Match(new Location("DE", "", address.getHostAddress()), 24);
              }
            });
    Location first = locate(cache, "192.0.2.1");
    for (int i = 0; i < LocationCache.MAX_LOCATIONS; i++) {
      assertThat(locate(cache, "192.0.2.1")).isEqualTo(first);
      String address = "10." + i / 256 + "." + i % 256 + ".1";
      assertThat(locate(cache, address).city()).isEqualTo(address);
    }
    assertThat(locate(cache, "192.0.2.1")).isEqualTo(first).isNotSameAs(first);
  }

  private LocationCache cache(TinyMmdb database) throws IOException {
    Path file = directory.resolve("cities.mmdb");
    database.write(file, 0);
    return new LocationCache(GeoIpFile.open(file, List.of(directory), true));
  }

  private static Map<String, String> facts(Location place) {
    return Map.of("country", place.country(), "region", place.region(), "city", place.city());
  }

  private static Location locate(LocationCache cache, String address) {
    byte[] bytes = bytes(address);
    return cache.of(bytes, 0, bytes.length);
  }

  private static byte[] bytes(String address) {
    return InetAddress.ofLiteral(address).getAddress();
  }
}

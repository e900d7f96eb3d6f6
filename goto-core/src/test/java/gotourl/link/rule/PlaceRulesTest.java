package gotourl.link.rule;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.visitor.CountryLookup;
import gotourl.visitor.GeoIpFile;
import gotourl.visitor.ShareSalt;
import gotourl.visitor.TinyMmdb;
import gotourl.visitor.VisitorFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the name in a rule is compared with the name in a GeoIP database. */
class PlaceRulesTest {

  private static final InetAddress ADDRESS = InetAddress.ofLiteral("192.0.2.7");

  private final Path directory;

  PlaceRulesTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Sao Paulo         | São Paulo              | true
          ZÜRICH            | Zurich                 | true
          Zürich            | Zu\u0308rich           | true
          Lodz              | Łódź                   | true
          Tromsø            | TROMSO                 | true
          Da Nang           | Đà Nẵng                | true
          Giessen           | Gießen                 | true
          Diyarbakir        | Diyarbakır             | true
          izmir             | İzmir                  | true
          Hafnarfjordur     | Hafnarfjörður          | true
          Næstved           | Naestved               | true
          L’Aquila          | L'Aquila               | true
          МОСКВА            | Москва                 | true
          Йошкар-Ола        | И\u0306ошкар-Ола       | true
          Burgdorf, Hanover | Burgdorf, Hanover      | true
          Frankfurt (Oder)  | Frankfurt (Oder)       | true
          Иошкар-Ола        | Йошкар-Ола             | false
          かわ              | がわ                   | false
          पुणे                | पणे                     | false
          東京              | 大阪                   | false
          München           | Munich                 | false
          Frankfurt         | Frankfurt (Oder)       | false
          Washington        | Washington Court House | false
          Portland, Oregon  | Portland               | false
          """)
  void onlyLatinNamesMatchRegardlessOfAccents(String typed, String known, boolean holds)
      throws IOException {
    Visit visit = visit(database("GeoLite2-City", known));

    assertThat(new Condition.InCity(typed).holds(visit, 0)).isEqualTo(holds);
    assertThat(new Condition.InRegion(typed).holds(visit, 0)).isEqualTo(holds);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Berlin           | Berlin (Mitte)            | true
          Berlin (Mitte)   | Berlin (Mitte)            | true
          Dusseldorf       | Düsseldorf (Oberkassel)   | true
          Frankfurt (Oder) | Frankfurt (Oder) (Kliestow) | true
          Berlin (Mitte)   | Berlin                    | false
          Mitte            | Berlin (Mitte)            | false
          Washington       | Washington Court House    | false
          Frankfurt        | Frankfurt am Main (Ostend) | false
          """)
  void aCityIncludesItsDistrictsInADatabaseOfDbIp(String typed, String known, boolean holds)
      throws IOException {
    CountryLookup database = database("DBIP-City-Lite", known);
    Condition city = new Condition.InCity(typed);

    assertThat(city.holds(visit(database), 0)).isEqualTo(holds);
    assertThat(city.holds(visit(database.given("DE", database::place)), 0)).isEqualTo(holds);
  }

  private CountryLookup database(String databaseType, String name) throws IOException {
    Path file = directory.resolve("cities.mmdb");
    new TinyMmdb(4, databaseType)
        .put(ADDRESS.getAddress(), 24, Map.of("country", "DE", "region", name, "city", name))
        .write(file, 0);
    return GeoIpFile.open(file, List.of(directory), false);
  }

  private static Visit visit(CountryLookup database) {
    var visitors = new VisitorFactory(database, ShareSalt.random());
    return new Visit(visitors.of("", "", ADDRESS, ""), 1, Instant.EPOCH);
  }
}

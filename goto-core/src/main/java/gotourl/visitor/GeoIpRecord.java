package gotourl.visitor;

import com.maxmind.db.MaxMindDbConstructor;
import com.maxmind.db.MaxMindDbParameter;
import gotourl.visitor.CountryLookup.Location;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The location in an {@code .mmdb} record. Decoding into these types lets the reader skip all other
 * fields. The types are public because the reader calls their constructors by reflection.
 */
public sealed interface GeoIpRecord {

  /** The layouts that read only the country, in the order in which they are tried. */
  List<Class<? extends GeoIpRecord>> COUNTRY_LAYOUTS =
      List.of(Nested.class, Coded.class, Plain.class);

  /** The layouts that also read the region and city, in the order in which they are tried. */
  List<Class<? extends GeoIpRecord>> CITY_LAYOUTS = List.of(NestedCity.class, FlatCity.class);

  Location location();

  /** The record layout that MaxMind and DB-IP use, with the code in {@code country.iso_code}. */
  record Nested(@Nullable Country country) implements GeoIpRecord {
    @MaxMindDbConstructor
    public Nested(@MaxMindDbParameter(name = "country") @Nullable Country country) {
      this.country = country;
    }

    @Override
    public Location location() {
      return Location.of(country == null ? null : country.code, null, null);
    }
  }

  /** The layout with a top-level {@code country_code} field. */
  record Coded(@Nullable String code) implements GeoIpRecord {
    @MaxMindDbConstructor
    public Coded(@MaxMindDbParameter(name = "country_code") @Nullable String code) {
      this.code = code;
    }

    @Override
    public Location location() {
      return Location.of(code, null, null);
    }
  }

  /** The layout with the code in a top-level {@code country} field. */
  record Plain(@Nullable String code) implements GeoIpRecord {
    @MaxMindDbConstructor
    public Plain(@MaxMindDbParameter(name = "country") @Nullable String code) {
      this.code = code;
    }

    @Override
    public Location location() {
      return Location.of(code, null, null);
    }
  }

  /** The city layout of MaxMind and DB-IP. The first subdivision is the largest. */
  record NestedCity(Location location) implements GeoIpRecord {
    @MaxMindDbConstructor
    public NestedCity(
        @MaxMindDbParameter(name = "country") @Nullable Country country,
        @MaxMindDbParameter(name = "subdivisions") @Nullable List<Place> regions,
        @MaxMindDbParameter(name = "city") @Nullable Place city) {
      this(
          Location.of(
              country == null ? null : country.code,
              regions == null || regions.isEmpty() ? null : regions.getFirst().name(),
              city == null ? null : city.name()));
    }
  }

  /**
   * The city layout of IPinfo. Its {@code country} is the code, unless there is a {@code
   * country_code}. Likewise, {@code region} is a code if there is a {@code region_name}.
   * Conversions of other databases to this layout call the region {@code state1}.
   */
  record FlatCity(Location location) implements GeoIpRecord {
    @MaxMindDbConstructor
    public FlatCity(
        @MaxMindDbParameter(name = "country_code") @Nullable String code,
        @MaxMindDbParameter(name = "country") @Nullable String country,
        @MaxMindDbParameter(name = "region_name") @Nullable String regionName,
        @MaxMindDbParameter(name = "region") @Nullable String region,
        @MaxMindDbParameter(name = "state1") @Nullable String state,
        @MaxMindDbParameter(name = "city") @Nullable String city) {
      this(Location.of(either(code, country), either(regionName, either(region, state)), city));
    }

    private static @Nullable String either(@Nullable String first, @Nullable String second) {
      return first == null ? second : first;
    }
  }

  record Country(@Nullable String code) {
    @MaxMindDbConstructor
    public Country(@MaxMindDbParameter(name = "iso_code") @Nullable String code) {
      this.code = code;
    }
  }

  record Place(@Nullable Names names) {
    @MaxMindDbConstructor
    public Place(@MaxMindDbParameter(name = "names") @Nullable Names names) {
      this.names = names;
    }

    @Nullable String name() {
      return names == null ? null : names.english;
    }
  }

  record Names(@Nullable String english) {
    @MaxMindDbConstructor
    public Names(@MaxMindDbParameter(name = "en") @Nullable String english) {
      this.english = english;
    }
  }
}

package gotourl.server;

import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.io.ReloadStatus;
import gotourl.io.TemporaryFile;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.GeoIpFile;
import gotourl.visitor.SaltFile;
import gotourl.visitor.ShareSalt;
import gotourl.visitor.VisitorFactory;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sets up the GeoIP database and the salt for traffic splits.
 *
 * @param file the GeoIP database, or {@code null} if none is configured
 */
record VisitorSetup(VisitorFactory visitors, @Nullable GeoIpFile file, ReloadStatus reloads) {

  private static final Logger LOG = System.getLogger("gotourl.cli");

  /**
   * Opens the database from {@code -geoip}. Without one, countries come from {@code downloaded}.
   */
  static VisitorSetup of(
      Configuration configuration, Supplier<ShareSalt> shares, CountryLookup downloaded)
      throws CommandException {
    Path geoip = configuration.geoip();
    GeoIpFile file = geoip == null ? null : open(geoip, configuration);
    CountryLookup countries = file == null ? downloaded : file;
    return new VisitorSetup(new VisitorFactory(countries, shares), file, new ReloadStatus(LOG));
  }

  private static GeoIpFile open(Path geoip, Configuration configuration) throws CommandException {
    List<Path> directories =
        List.of(TemporaryFile.defaultDirectory(), configuration.store().directory());
    boolean withCities = configuration.clicks().recordsCities();
    try {
      GeoIpFile file = GeoIpFile.open(geoip, directories, withCities);
      if (withCities && !file.hasCities()) {
        LOG.log(
            Level.WARNING,
            "-geoip-cities: "
                + geoip
                + " has no cities, so only countries are recorded; use a city database");
      }
      return file;
    } catch (NoSuchFileException none) {
      throw new CommandException("-geoip: the file " + geoip + " does not exist", none);
    } catch (IOException e) {
      throw new CommandException("-geoip: " + e.getMessage(), e);
    }
  }

  /** Loads or creates the traffic split salt. A failure to save it does not prevent startup. */
  static ShareSalt salt(Path directory) {
    try {
      ShareSalt salt = SaltFile.open(directory, InstantSource.system());
      return salt;
    } catch (IOException e) {
      LOG.log(
          Level.WARNING,
          "cannot save the traffic split salt, so visitors may get a different variant "
              + "after a restart: "
              + e.getMessage());
      return ShareSalt.random();
    }
  }

  /** Returns the SIGHUP action, if a GeoIP database is configured. */
  List<ReloadOnSignal.Part> reloadable() {
    return file == null
        ? List.of()
        : List.of(new ReloadOnSignal.Part("the GeoIP database", this::reload));
  }

  private void reload() {
    if (file == null) {
      return;
    }
    try {
      file.reload();
      reloads.succeeded("reloaded the GeoIP database");
    } catch (IOException e) {
      reloads.failed("-geoip: keeping the previous database: " + e.getMessage());
    }
  }
}

package gotourl.server;

import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.io.FileOwner;
import gotourl.journal.TrustedClock;
import gotourl.link.code.SipHash;
import gotourl.store.clicks.ClickDisks;
import gotourl.store.clicks.EmbeddedClicks;
import gotourl.store.clicks.details.ClickDetails;
import gotourl.store.embedded.index.ReleasedNumbers;
import gotourl.visitor.DailyVisitors;
import gotourl.visitor.VisitorFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;

final class ClickSetup {

  private ClickSetup() {}

  static EmbeddedClicks start(
      Configuration configuration,
      VisitorFactory visitors,
      TrustedClock trusted,
      ReleasedNumbers released)
      throws CommandException {
    Path directory = configuration.store().directory();
    InstantSource clock = InstantSource.system();
    DailyVisitors daily =
        DailyVisitors.open(
            directory,
            clock,
            key -> {
              SipHash hash = new SipHash(key);
              return hash::hash;
            });
    ClickDetails details = new ClickDetails(visitors.countries(), daily);
    Path salt = directory.resolve(DailyVisitors.FILE);
    try {
      if (Files.exists(salt)) {
        FileOwner.inherit(salt);
      }
      EmbeddedClicks store =
          EmbeddedClicks.open(
              ClickDisks.in(directory),
              configuration.clicks().fullDays(),
              details::of,
              clock,
              trusted::instantOr,
              released);
      store.start(daily::endDay);
      return store;
    } catch (IOException e) {
      throw new CommandException(
          "cannot open the click data in "
              + directory.resolve(ClickDisks.DIRECTORY)
              + ": "
              + e.getMessage(),
          e);
    }
  }
}

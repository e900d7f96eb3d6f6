package gotourl.http;

import gotourl.http.click.ApiReportsTest;
import gotourl.http.click.ShareDomainsTest;
import gotourl.http.click.SharePrivacyTest;
import gotourl.http.fixture.TestServer;
import gotourl.support.ClusterLikeStore;
import gotourl.support.MemoryStore;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

/** Repeats the tests of shares on a server that counts clicks in aggregates, as a cluster does. */
class SharesOnAggregatesTest {

  @BeforeAll
  static void selectEngine() {
    TestServer.storeIn(ClusterLikeStore::new);
  }

  @AfterAll
  static void resetEngine() {
    TestServer.storeIn(MemoryStore::new);
  }

  @Nested
  class Privacy extends SharePrivacyTest {
    Privacy() throws IOException {}
  }

  @Nested
  class Domains extends ShareDomainsTest {
    Domains() throws IOException {}
  }

  @Nested
  class Reports extends ApiReportsTest {
    Reports() throws IOException {}
  }
}

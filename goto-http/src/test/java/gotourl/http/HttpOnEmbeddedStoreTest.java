package gotourl.http;

import gotourl.http.fixture.EmbeddedTestStore;
import gotourl.http.fixture.TestServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the HTTP suites on the embedded store, which is the default engine. */
@Tag("slow")
@Tag("main")
class HttpOnEmbeddedStoreTest extends HttpSuites {

  @BeforeAll
  static void selectEngine() {
    TestServer.storeIn(EmbeddedTestStore::open);
  }

  @Override
  boolean savesQuickly() {
    return true;
  }
}

package gotourl.http;

import gotourl.http.api.ApiDomainsTest;
import gotourl.http.api.ApiEffectsTest;
import gotourl.http.api.access.LimitedUsersTest;
import gotourl.http.api.link.ApiAliasTest;
import gotourl.http.api.link.ApiCodeChangeTest;
import gotourl.http.api.link.ApiDomainMoveTest;
import gotourl.http.api.link.ApiExternalIdTest;
import gotourl.http.api.link.ApiGroupCodesTest;
import gotourl.http.api.link.ApiHistoryTest;
import gotourl.http.api.link.ApiLinksCsvTest;
import gotourl.http.api.link.ApiRetryTest;
import gotourl.http.api.link.ApiSimulationsTest;
import gotourl.http.api.link.ApiTagsTest;
import gotourl.http.api.link.ApiTest;
import gotourl.http.api.link.ApiTrashTest;
import gotourl.http.api.link.BulkChangeTest;
import gotourl.http.api.link.BulkTest;
import gotourl.http.api.link.SearchSpellingsTest;
import gotourl.http.api.transfer.ApiImportHostsTest;
import gotourl.http.api.transfer.ApiImportedLinksTest;
import gotourl.http.click.ApiReportsTest;
import gotourl.http.click.ApiSharesTest;
import gotourl.http.click.ShareDomainsTest;
import gotourl.http.click.SharePrivacyTest;
import gotourl.http.compat.ShlinkAccessTest;
import gotourl.http.compat.YourlsActionsTest;
import gotourl.http.fixture.TestServer;
import gotourl.http.page.AddTest;
import gotourl.http.page.BrandingTest;
import gotourl.http.redirect.ConfirmedVisitTest;
import gotourl.http.redirect.CorrectedCodeTest;
import gotourl.http.redirect.DomainHeadersTest;
import gotourl.http.redirect.DomainOptionsTest;
import gotourl.http.redirect.ExpiredUrlTest;
import gotourl.http.redirect.GoLinksTest;
import gotourl.http.redirect.LinkSettingsRedirectTest;
import gotourl.http.redirect.LinkWithRulesTest;
import gotourl.http.redirect.PasswordProtectedLinkTest;
import gotourl.http.redirect.PrivateLinksTest;
import gotourl.http.redirect.RedirectTest;
import gotourl.http.redirect.TargetHostListTest;
import gotourl.http.redirect.VisitLimitRedirectTest;
import gotourl.support.MemoryStore;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Timeout;

/**
 * The HTTP suites whose results depend on the storage engine. They normally run on {@link
 * MemoryStore}. Each subclass repeats them on a real engine, which it selects with {@link
 * TestServer#storeIn}.
 */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class HttpSuites {

  @AfterAll
  static void useMemory() {
    TestServer.storeIn(MemoryStore::new);
  }

  /** Returns whether the engine can save thousands of links in a few seconds. */
  abstract boolean savesQuickly();

  @Nested
  class Redirects extends RedirectTest {}

  @Nested
  class Adding extends AddTest {}

  @Nested
  class LenientLookups extends CorrectedCodeTest {}

  @Nested
  class LinkSettings extends LinkSettingsRedirectTest {}

  @Nested
  class LimitedVisits extends VisitLimitRedirectTest {}

  @Nested
  class ConfirmedVisits extends ConfirmedVisitTest {
    ConfirmedVisits() throws IOException {}
  }

  @Nested
  class ExpiredUrls extends ExpiredUrlTest {
    ExpiredUrls() throws IOException {}
  }

  @Nested
  class ExternalIds extends ApiExternalIdTest {
    ExternalIds() throws IOException {}
  }

  @Nested
  class TargetHosts extends TargetHostListTest {
    TargetHosts() throws IOException {}
  }

  @Nested
  class DomainHeaders extends DomainHeadersTest {
    DomainHeaders() throws IOException {}
  }

  @Nested
  class Rules extends LinkWithRulesTest {}

  @Nested
  class Passwords extends PasswordProtectedLinkTest {
    Passwords() throws IOException {}
  }

  @Nested
  class Links extends ApiTest {
    Links() throws IOException {}
  }

  @Nested
  class Trash extends ApiTrashTest {
    Trash() throws IOException {}
  }

  @Nested
  class CodeChanges extends ApiCodeChangeTest {
    CodeChanges() throws IOException {}
  }

  @Nested
  class Aliases extends ApiAliasTest {
    Aliases() throws IOException {}
  }

  @Nested
  class DomainMoves extends ApiDomainMoveTest {
    DomainMoves() throws IOException {}
  }

  @Nested
  class SelectionsAsCsv extends ApiLinksCsvTest {
    SelectionsAsCsv() throws IOException {}
  }

  @Nested
  class GroupedCodes extends ApiGroupCodesTest {
    GroupedCodes() throws IOException {}
  }

  @Nested
  class DomainNames extends ApiDomainsTest {
    DomainNames() throws IOException {}
  }

  @Nested
  class DomainOptions extends DomainOptionsTest {
    DomainOptions() throws IOException {}
  }

  @Nested
  class Brands extends BrandingTest {
    Brands() throws IOException {}
  }

  @Nested
  class ImportedHosts extends ApiImportHostsTest {
    ImportedHosts() throws IOException {}
  }

  @Nested
  class ImportedLinks extends ApiImportedLinksTest {
    ImportedLinks() throws IOException {}
  }

  @Nested
  class Simulations extends ApiSimulationsTest {
    Simulations() throws IOException {}
  }

  @Nested
  class Histories extends ApiHistoryTest {
    Histories() throws IOException {}
  }

  @Nested
  class Retries extends ApiRetryTest {
    Retries() throws IOException {}
  }

  @Nested
  class SearchSpellings extends SearchSpellingsTest {
    SearchSpellings() throws IOException {}
  }

  @Nested
  class GoLinks extends GoLinksTest {
    GoLinks() throws IOException {}
  }

  @Nested
  class PrivateLinks extends PrivateLinksTest {
    PrivateLinks() throws IOException {}
  }

  @Nested
  class LimitedUsers extends LimitedUsersTest {
    LimitedUsers() throws IOException {}
  }

  @Nested
  class Shares extends ApiSharesTest {
    Shares() throws IOException {}
  }

  @Nested
  class ShareDomains extends ShareDomainsTest {
    ShareDomains() throws IOException {}
  }

  @Nested
  class SharePrivacy extends SharePrivacyTest {
    SharePrivacy() throws IOException {}
  }

  @Nested
  class Reports extends ApiReportsTest {
    Reports() throws IOException {}
  }

  @Nested
  class Tags extends ApiTagsTest {
    Tags() throws IOException {}
  }

  @Nested
  class Effects extends ApiEffectsTest {
    Effects() throws IOException {}
  }

  @Nested
  class Shlink extends ShlinkAccessTest {
    Shlink() throws IOException {}
  }

  @Nested
  class Yourls extends YourlsActionsTest {
    Yourls() throws IOException {}
  }

  @Nested
  class BulkAdds extends BulkTest {

    @Override
    protected boolean storeSavesQuickly() {
      return savesQuickly();
    }

    /**
     * Disables the inherited test by overriding it without {@code @Test}. Backpressure does not
     * depend on the storage engine.
     */
    @Override
    protected void aSlowReaderGetsBackpressureAndEventuallyEveryResult() {}
  }

  @Nested
  class BulkChanges extends BulkChangeTest {}
}

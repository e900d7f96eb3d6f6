package gotourl.store.embedded.record;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import java.time.Instant;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CredentialTableTest {

  private static final Instant TIME = Instant.parse("2026-12-01T00:00:00Z");

  /**
   * Compaction rewrites the record that created an API key once the key is revoked. Startup reads
   * both the original and the rewritten record if the power failed after compaction wrote its new
   * segment, but before it deleted the old one. The key must stay revoked.
   */
  @Test
  void aRevokedApiKeyIsRejectedIfBothItsOriginalAndCompactedFrameAreRead() {
    SecretHash hash = ApiKey.random(new Random(1)).hash();
    Credential credential = new Credential(1, "anna", Set.of(Scope.READ), CredentialLimits.NONE);
    var issued =
        new JournalRecord.Issued(new StoredCredential(credential, hash, false, TIME, null, null));
    var revoked = new JournalRecord.Revoked(1, TIME);
    CredentialTable before = new CredentialTable();
    before.apply(issued);
    before.apply(revoked);
    JournalRecord.OfCredential compacted = before.reduced(issued);
    assertThat(compacted).isNotEqualTo(issued);

    CredentialTable after = new CredentialTable();
    after.apply(issued);
    after.apply(compacted);
    after.apply(revoked);
    assertThat(after.find(hash)).isEmpty();
  }
}

package gotourl.store.embedded;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Credential;
import gotourl.access.CredentialStore;
import gotourl.access.CredentialStore.RevokedCredential;
import gotourl.access.NewCredential;
import gotourl.access.StoredCredential;
import gotourl.access.UserStore;
import gotourl.journal.Batch;
import gotourl.journal.SaveLoop;
import gotourl.link.LinkStore;
import gotourl.store.embedded.record.CredentialCodec;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.StoreTables;
import gotourl.store.embedded.write.AuxiliarySave;
import gotourl.store.embedded.write.CredentialRecordWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The embedded {@link CredentialStore}, which saves to the link journal and reads from memory. */
record EmbeddedCredentials(
    StoreTables tables, CredentialRecordWriter recordWriter, SaveLoop saveLoop, UserStore users)
    implements CredentialStore {

  /** A revocation record is written twice, in case one copy is damaged. */
  private static final int MAX_REVOCATION_BYTES = 2 * RecordCodec.FRAME_OVERHEAD_BYTES;

  @Override
  public Optional<StoredCredential> find(SecretHash hash) {
    return tables.auxiliary().credentials().find(hash);
  }

  @Override
  public boolean isBarred(SecretHash hash) {
    return tables.auxiliary().credentials().isBarred(hash);
  }

  @Override
  public List<StoredCredential> all() {
    return tables.auxiliary().credentials().all();
  }

  @Override
  public List<RevokedCredential> revoked() {
    return tables.auxiliary().credentials().revoked();
  }

  @Override
  public CompletionStage<Added> add(NewCredential requested, SecretHash hash) {
    return save(
        maxBytes(requested),
        batch -> recordWriter.rules(batch).add(requested, hash),
        unsaved -> unsaved);
  }

  @Override
  public CompletionStage<Added> replaceAdminSecret(NewCredential requested, SecretHash hash) {
    return save(
        maxBytes(requested),
        batch -> recordWriter.rules(batch).replaceAdminSecret(requested, hash),
        unsaved -> unsaved);
  }

  @Override
  public CompletionStage<Added> adopt(StoredCredential stored) {
    Credential credential = stored.credential();
    NewCredential requested =
        new NewCredential(
            credential.name(), credential.scopes(), credential.limits(), stored.expires());
    return save(
        maxBytes(requested), batch -> recordWriter.rules(batch).adopt(stored), unsaved -> unsaved);
  }

  @Override
  public int nextNumber() {
    return tables.auxiliary().credentials().nextNumber();
  }

  @Override
  public CompletionStage<Noted> skipNumbers(int next) {
    return save(
        RecordCodec.FRAME_OVERHEAD_BYTES,
        batch -> {
          recordWriter.skipNumbers(batch, next);
          return new Written();
        },
        unsaved -> unsaved);
  }

  @Override
  public CompletionStage<Claim> claimNumber() {
    return save(
        RecordCodec.FRAME_OVERHEAD_BYTES,
        batch -> recordWriter.rules(batch).claimNumber(),
        unsaved -> unsaved);
  }

  /** Returns the maximum size of the records for a new credential and any revocations it causes. */
  private static int maxBytes(NewCredential requested) {
    return CredentialCodec.maxBytes(requested)
        + 2 * RecordCodec.FRAME_OVERHEAD_BYTES
        + 2 * MAX_REVOCATION_BYTES;
  }

  @Override
  public CompletionStage<Removed> revoke(int number) {
    return save(
        RecordCodec.FRAME_OVERHEAD_BYTES + MAX_REVOCATION_BYTES,
        batch -> recordWriter.rules(batch).revoke(number),
        unsaved -> unsaved);
  }

  @Override
  public CompletionStage<Noted> recordUses(Map<Integer, Instant> uses) {
    return save(
        uses.size() * RecordCodec.FRAME_OVERHEAD_BYTES,
        batch -> {
          recordWriter.recordUses(batch, uses);
          return new Written();
        },
        unsaved -> unsaved);
  }

  private <O> CompletionStage<O> save(
      int maxBytes, Function<Batch, O> decision, Function<Unsaved, O> onUnsaved) {
    Function<LinkStore.Unsaved, Unsaved> convert =
        unsaved -> new Unsaved(unsaved.cause().message(), unsaved.retryAfter());
    return new AuxiliarySave<>(
            tables, maxBytes, recordWriter.frames(), decision, convert.andThen(onUnsaved))
        .submitTo(saveLoop);
  }
}

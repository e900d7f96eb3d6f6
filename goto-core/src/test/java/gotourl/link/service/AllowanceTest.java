package gotourl.link.service;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.CompatibilityApiKey;
import gotourl.link.DocumentStore;
import gotourl.link.document.StoredSignatures;
import gotourl.support.MemoryStore;
import gotourl.webhook.WebhookAdministration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AllowanceTest {

  @Test
  void allWebhooksAndSignaturesFitAtTheirLargestSize() {
    DocumentStore documents = new MemoryStore().documents();
    for (int i = 0; i < WebhookAdministration.MAX_WEBHOOKS; i++) {
      String name = DocumentStore.WEBHOOK_PREFIX + i;
      documents.put(name, "x".repeat(DocumentStore.MAX_DOCUMENT_CHARS - name.length()));
    }
    StoredSignatures signatures = new StoredSignatures(documents);
    for (int i = 0; i < StoredSignatures.MAX_COUNT; i++) {
      var _ = signatures.save("%016x".formatted(i), "\"".repeat(CompatibilityApiKey.MAX_LENGTH));
    }

    assertThat(documents.all())
        .hasSize(WebhookAdministration.MAX_WEBHOOKS + StoredSignatures.MAX_COUNT);
    assertThat(Allowance.RESTRICTED.put(documents, "share/1", "x"))
        .isEqualTo(new DocumentStore.Done());
  }

  @Test
  void theReservesForDocumentsAreOnTopOfTheReleasedLimit() {
    DocumentStore documents = new MemoryStore().documents();
    String body = "x".repeat(DocumentStore.MAX_DOCUMENT_CHARS - 4);
    List<Integer> totals = new ArrayList<>();
    for (Allowance allowance : Allowance.values()) {
      while (allowance.put(documents, "%04d".formatted(documents.all().size()), body)
          instanceof DocumentStore.Done) {}
      totals.add(documents.all().size() * DocumentStore.MAX_DOCUMENT_CHARS);
    }
    assertThat(totals).containsExactly(1 << 20, 9 << 17, 10 << 17);
  }
}

package gotourl.store.embedded;

import gotourl.fuzz.CombinedTarget;
import gotourl.store.audit.AuditTarget;
import gotourl.store.embedded.record.RecordTarget;
import gotourl.store.embedded.repair.SegmentsTarget;
import gotourl.store.webhook.EventFramesTarget;
import gotourl.webhook.EventRecordTarget;

/** The journal and its records, and the logs of webhook and audit events. */
final class JournalFuzzer extends CombinedTarget {
  JournalFuzzer() {
    super(
        new RecordTarget(),
        new SegmentsTarget(),
        new EventFramesTarget(),
        new EventRecordTarget(),
        new AuditTarget());
  }
}

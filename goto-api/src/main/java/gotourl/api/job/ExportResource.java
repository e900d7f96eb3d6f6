package gotourl.api.job;

import gotourl.access.Scope;
import gotourl.api.endpoint.CallerJobs;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.StreamingApiRequest;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditParty;
import gotourl.transfer.ExportJob;
import gotourl.transfer.Jobs;
import gotourl.transfer.Transfer;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.export.ExportTask;
import java.io.IOException;
import java.io.OutputStream;

/** Serves {@code export}: streams all links, or everything needed to recreate the server. */
final class ExportResource {

  private final Transfer transfer;
  private final Jobs jobs;
  private final AuditLog audit;

  ExportResource(Transfer transfer, Jobs jobs, AuditLog audit) {
    this.transfer = transfer;
    this.jobs = jobs;
    this.audit = audit;
  }

  private static ExportOptions wanted(RoutedCall call) throws ApiException {
    ExportOptions options = ExportParameter.read(call);
    call.access().jobs().requireExport(options);
    return options;
  }

  static ApiResponse head(RoutedCall call) throws ApiException {
    return head(wanted(call));
  }

  private static ApiResponse head(ExportOptions options) {
    return ApiResponse.download(options.format().type(), options.format().fileName());
  }

  void run(RoutedCall call, StreamingApiRequest stream) throws ApiException, IOException {
    ExportOptions options = wanted(call);
    Transfer audited =
        transfer.withAudit(audit.by(AuditParty.of(call.credential()), call.clientIp()));
    ExportTask exporting = call.access().jobs().exporting(audited);
    FieldErrors faults = new FieldErrors();
    exporting
        .obstacle(options)
        .ifPresent(why ->
            faults.add(FieldError.shape(ExportParameter.FORM.label(), "cannot be used: " + why)));
    faults.throwIfAny();
    ExportJob job;
    try {
      job =
          jobs.beginExport(
              exporting, options, call.access().author(), call.access().allows(Scope.ADMIN));
    } catch (Jobs.BusyException e) {
      throw JobsResource.busy(e);
    }
    stream.whenAccessLost(() -> jobs.cancel(job.id()));
    ApiResponse head = head(options).with("Location", CallerJobs.location(job.id()));
    try (OutputStream out = stream.begin(head)) {
      job.run(out);
    }
  }
}

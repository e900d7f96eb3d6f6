package gotourl.api.job;

import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.api.endpoint.AccessScope;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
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
  private final AccessScope access;
  private final AuditLog audit;

  ExportResource(Transfer transfer, Jobs jobs, AccessScope access, AuditLog audit) {
    this.transfer = transfer;
    this.jobs = jobs;
    this.access = access;
    this.audit = audit;
  }

  private static ExportOptions wanted(ApiRequest call, Credential credential) throws ApiException {

    ExportOptions options = ExportParameter.read(call);
    // An export includes all domains and tags, so keys that are limited to some are rejected.
    boolean isLimited =
        !credential.limits().domains().isEmpty() || !credential.limits().tags().isEmpty();
    if (isLimited || (options.isSensitive() && !credential.allows(Scope.ADMIN))) {
      throw AccessDenied.forbidden();
    }
    return options;
  }

  static ApiResponse head(RoutedCall call) throws ApiException {
    return head(wanted(call, call.credential()));
  }

  private static ApiResponse head(ExportOptions options) {
    return ApiResponse.streamed(200, options.format().type())
        .with(
            "Content-Disposition", "attachment; filename=\"" + options.format().fileName() + "\"");
  }

  void run(StreamingApiRequest call, Credential credential) throws ApiException, IOException {
    ExportOptions options = wanted(call, credential);
    ExportTask exporting =
        transfer
            .withAudit(audit.by(AuditParty.of(credential), call.clientIp()))
            .exporting(access.of(credential).restrictions());
    FieldErrors faults = new FieldErrors();
    exporting
        .obstacle(options)
        .ifPresent(why ->
            faults.add(FieldError.shape(ExportParameter.FORM.label(), "cannot be used: " + why)));
    faults.throwIfAny();
    ExportJob job;
    try {
      job = jobs.beginExport(exporting, options, credential.number());
    } catch (Jobs.BusyException e) {
      throw JobsResource.busy(e);
    }
    call.whenAccessLost(() -> jobs.cancel(job.id()));
    ApiResponse head = head(options).with("Location", JobsResource.location(job.id()));
    try (OutputStream out = call.begin(head)) {
      job.run(out);
    }
  }
}

package gotourl.api.endpoint;

import gotourl.access.CredentialLimits;
import gotourl.access.Scope;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.link.LinkFilter;
import gotourl.transfer.JobCaller;
import gotourl.transfer.JobSummary;
import gotourl.transfer.Transfer;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.export.ExportTask;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The jobs that one caller may see, and the part of the server that its own jobs cover. */
public record CallerJobs(CallerAccess access, CallerLimits limits) {

  /** Returns the path of a job. */
  public static String location(long id) {
    return "/" + ApiRequest.ROOT + "/jobs/" + id;
  }

  public boolean sees(JobSummary job) {
    boolean isOwnReport = job.kind() == JobSummary.Kind.REPORT && job.author() == access.author();
    return access.allows(Scope.ADMIN) || isOwnReport || isOwn(job);
  }

  /** A report names links, so the caller must still see all that its job covered. */
  private boolean isOwn(JobSummary job) {
    return (job.kind() == JobSummary.Kind.EXPORT || job.isReplacement())
        && job.author() == access.author()
        && access.mayRead()
        && CredentialLimits.ofDomains(limits.userDomains()).allowsDomains(job.domains())
        && (!limits.seesOnlyOwnLinks()
            || (!job.owners().isEmpty() && access.owners().containsAll(job.owners())));
  }

  /** Throws unless the caller may run an export with these options. */
  public void requireExport(ExportOptions options) throws ApiException {
    limits.refuseLimitedKey();
    if (options.isSensitive()) {
      access.require(Scope.ADMIN);
    }
  }

  /** Creates an export of the caller's links and domains. */
  public ExportTask exporting(Transfer transfer) {
    return transfer.exporting(access.links().restrictions(), limits.domains());
  }

  /** Narrows the filter of a replacement to the links that the caller may change. */
  public LinkFilter changeable(LinkFilter filter) {
    return limits.changesOnlyOwnLinks()
        ? filter.and(LinkFilter.of(new LinkFilter.OwnedBy(access.owners())))
        : filter;
  }

  /** Returns the caller as a replacement or its undo needs it. */
  public JobCaller caller(BooleanSupplier hasAccess) {
    return new JobCaller(
        access.links(),
        access.author(),
        access.allows(Scope.ADMIN),
        limits.changesOnlyOwnLinks() ? access.owners() : Set.of(),
        limits.userDomains(),
        hasAccess);
  }
}

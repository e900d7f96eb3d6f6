package gotourl.transfer;

import gotourl.concurrent.Retry.Pause;
import gotourl.transfer.export.ExportWriter;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Row.SourceClick;
import gotourl.transfer.model.RowReport;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.SourceDomain;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.remote.RemoteInstance;
import gotourl.transfer.remote.RemoteSource;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Reads the links from a running instance of another product and writes them as a Goto export. */
public final class RemoteToExport {

  private final RemoteInstance instance;
  private final boolean visitsAsClicks;
  private final Pause pause;
  private final AtomicLong links = new AtomicLong();

  public RemoteToExport(RemoteInstance instance, boolean visitsAsClicks) {
    this(instance, visitsAsClicks, Thread::sleep);
  }

  RemoteToExport(RemoteInstance instance, boolean visitsAsClicks, Pause pause) {
    this.instance = instance;
    this.visitsAsClicks = visitsAsClicks;
    this.pause = pause;
  }

  /**
   * Converts all rows, including those that the import will refuse, and reports the warnings.
   *
   * @throws IOException if the server does not respond or its response is invalid; the message says
   *     what to do
   */
  public void run(OutputStream out, Consumer<RowReport> warnings) throws IOException {
    ExportWriter writer = new ExportWriter(out, true);
    try (RemoteSource source = instance.open(visitsAsClicks, pause)) {
      for (Row row = source.next(); row != null; row = source.next()) {
        switch (row) {
          case Row.Read(RowPosition _, SourceLink link) -> {
            writer.link(link);
            links.incrementAndGet();
          }
          case Row.OfClick(RowPosition _, SourceClick visit) -> writer.visit(visit);
          case Row.OfDomain(RowPosition _, SourceDomain domain) -> writer.domain(domain);
          case Row.OfTag(RowPosition _, String name) -> writer.tag(name);
          case Row.Unreadable refused -> writer.refused(refused.reason(), refused.link());
          case Row.UnreadableClick refused -> writer.refusedVisit(refused.reason());
          case Row.Warning(RowPosition place, String words, Diagnostic _) ->
              warnings.accept(new RowReport(place, "", Outcome.WARNING, () -> words));
          case Row.OfStore _,
              Row.Changed _,
              Row.OfGenerator _,
              Row.OfCredential _,
              Row.OfUser _,
              Row.OfAuthor _,
              Row.OfDocument _,
              Row.OfAuditEvent _,
              Row.OfEnd _ ->
              throw new IllegalStateException("unexpected row from another product: " + row);
        }
      }
    }
    writer.flush();
  }

  /** Returns the number of links written so far. Thread-safe. */
  public long links() {
    return links.get();
  }
}

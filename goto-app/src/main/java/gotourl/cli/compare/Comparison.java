package gotourl.cli.compare;

import static gotourl.cli.compare.Finding.Result.SAME;
import static gotourl.cli.compare.Finding.Result.SKIPPED;
import static gotourl.cli.compare.Finding.Result.UNKNOWN;

import gotourl.cli.client.ApiClient;
import gotourl.cli.compare.PublishedUrls.Probe;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.url.RequestUrl;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.SeenCodes;
import gotourl.transfer.model.SourceLink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Compares URLs in batches, and reports the findings in the order of the source. */
public final class Comparison {
  private static final int CONCURRENT_REQUESTS = 32;
  private static final int BATCH_URLS = 6 * CONCURRENT_REQUESTS;

  /** A batch with one more URL of the maximum length still fits into a request to the API. */
  private static final int BATCH_CHARS = 16_000;

  /** The number of consecutive URLs without a response after which the comparison stops. */
  private static final int MAX_FAILURES = 20;

  private final ApiClient api;
  private final OldService old;
  private final PublishedUrls urls;
  private final ExecutorService threads =
      Executors.newFixedThreadPool(CONCURRENT_REQUESTS, Thread.ofVirtual().factory());
  private final List<Probe> batch = new ArrayList<>();
  private final boolean findsLeftovers;

  /** Goto's response to an unknown code, by base URL. */
  private final Map<String, Reply> unknownHere = new ConcurrentHashMap<>();

  /** The domains that the source's URLs lead to, each with the host of its first row. */
  private final Map<String, String> hosts = new LinkedHashMap<>();

  /** The links that the source's URLs lead to. Those that do not fit are compared twice. */
  private final SeenCodes reached = new SeenCodes();

  private boolean hasImportedRow;
  private String intendedChange = "";
  private int batchChars;
  private int consecutiveFailures;
  private long failures;
  private volatile boolean isCancelled;
  private volatile boolean hasSeenRedirect;
  private volatile List<Future<Finding>> running = List.of();

  /** With {@code findsLeftovers}, a run also compares the imported links that its rows lack. */
  public Comparison(ApiClient api, OldService old, PublishedUrls urls, boolean findsLeftovers) {
    this.findsLeftovers = findsLeftovers;
    this.api = api;
    this.old = old;
    this.urls = urls;
  }

  /** Returns the number of findings for the rows, without sending requests. */
  public long count(LinkRows rows) throws CommandException {
    AtomicLong count = new AtomicLong();
    forEach(rows, _ -> count.incrementAndGet(), _ -> count.incrementAndGet());
    return count.get() - urls.superseded();
  }

  public void run(LinkRows rows, Consumer<Finding> findings) throws CommandException {
    try (reached) {
      compareAll(rows, findings);
      // If no row has been imported, the imported links come from other sources.
      if (findsLeftovers && hasImportedRow) {
        urls.beginLeftovers();
        for (var each : List.copyOf(hosts.entrySet())) {
          compareAll(
              LinkRows.ofDomain(api, each.getKey(), each.getValue(), this::isLeft), findings);
        }
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private boolean isLeft(Map<String, ?> link) {
    return link.get("movedTo") == null && !reached.contains(JsonTree.text(link, "shortUrl"));
  }

  private void compareAll(LinkRows rows, Consumer<Finding> findings) throws CommandException {
    forEach(
        rows,
        findings,
        probe -> {
          batch.add(probe);
          batchChars += probe.url().text().length();
          if (batch.size() == BATCH_URLS || batchChars > BATCH_CHARS) {
            flush(findings);
          }
        });
    flush(findings);
  }

  /** Returns the number of URLs for which the old service was unreachable or busy. */
  public long failures() {
    return failures;
  }

  /** Returns whether the old service has redirected any URL other than like an unknown one. */
  public boolean hasSeenRedirect() {
    return hasSeenRedirect;
  }

  /** Makes {@link #run} fail soon. Any thread may call it. */
  public void cancel() {
    isCancelled = true;
    running.forEach(each -> each.cancel(true));
  }

  private interface ProbeVisitor {
    void visit(Probe probe) throws CommandException;
  }

  private void forEach(LinkRows rows, Consumer<Finding> unusable, ProbeVisitor visitor)
      throws CommandException {
    urls.rewind();
    rows.forEach(row -> {
      if (isCancelled) {
        throw new CommandException("interrupted");
      }
      if (row instanceof Row.Warning warning) {
        intendedChange = warning.changesPaths() ? warning.message() : intendedChange;
        if (LinkRows.showsPartialList(row)) {
          String remedy = "The source is incomplete: " + warning.message();
          unusable.accept(Finding.of(UNKNOWN, row.position().toString(), remedy));
        }
        return;
      }
      Row.Unreadable refused = row instanceof Row.Unreadable each ? each : null;
      Optional<SourceLink> link = LinkRows.linkOf(row);
      String refusal = refused == null ? "" : "The row cannot be imported: " + refused.reason();
      Optional<List<Probe>> probes =
          link.isPresent() ? urls.of(link.get(), refusal, intendedChange) : Optional.empty();
      intendedChange = "";
      if (probes.isEmpty() && refused != null) {
        unusable.accept(
            Finding.of(hasNoUrl(refused) ? SKIPPED : UNKNOWN, row.position().toString(), refusal));
      } else if (probes.isEmpty() && link.isPresent()) {
        unusable.accept(
            Finding.of(UNKNOWN, row.position().toString(), "The row has no valid short URL."));
      }
      for (Probe probe : probes.orElse(List.of())) {
        visitor.visit(probe);
      }
    });
  }

  /** Returns whether a row is a domain, a disabled rule, or a rule such as "return 404". */
  private static boolean hasNoUrl(Row.Unreadable row) {
    Diagnostic reason = row.diagnostic();
    return row.position().unit() == Row.RowPosition.Unit.DOMAIN
        || reason.code() == Diagnostic.Code.INACTIVE
        || (reason.code() == Diagnostic.Code.NOT_A_REDIRECT
            && reason.values().stream().anyMatch(status -> status.matches("4\\d\\d")));
  }

  private void flush(Consumer<Finding> findings) throws CommandException {
    batch.removeIf(urls::isSuperseded);
    List<Simulation> simulations = Simulation.of(api, batch.stream().map(Probe::url).toList());
    List<Future<Finding>> results = new ArrayList<>();
    for (int i = batch.size() - 1; i >= 0 && urls.areLeftovers(); i--) {
      if (!simulations.get(i).isImported()) {
        simulations.remove(i);
        batch.remove(i);
      }
    }
    for (Probe probe : batch) {
      Simulation here = simulations.get(results.size());
      hosts.putIfAbsent(here.domain(), probe.link().domain());
      if (!here.link().isEmpty()) {
        hosts.putIfAbsent(here.linkDomain(), probe.link().domain());
        hasImportedRow |= here.isImported();
        reached.add(here.text("shortUrl"));
      }
      if (!unknownHere.containsKey(probe.base())) {
        List<RequestUrl> unknown = List.of(OldService.unknownUrl(probe.base()));
        unknownHere.put(probe.base(), Simulation.of(api, unknown).getFirst().reply());
      }
      results.add(threads.submit(() -> compare(probe, here)));
    }
    running = results;
    if (isCancelled) {
      cancel();
    }
    for (int i = 0; i < results.size(); i++) {
      Finding finding = await(batch.get(i), simulations.get(i), results.get(i));
      findings.accept(finding);
      if (consecutiveFailures == MAX_FAILURES) {
        throw CommandException.temporary(
            "stopped after %d URLs in a row without an answer; check -old and -connect-to"
                .formatted(MAX_FAILURES));
      }
    }
    batch.clear();
    batchChars = 0;
  }

  private Finding await(Probe probe, Simulation here, Future<Finding> result)
      throws CommandException {
    try {
      Finding finding = result.get();
      consecutiveFailures = isLimited(probe, here) ? consecutiveFailures : 0;
      return finding;
    } catch (CancellationException e) {
      throw new CommandException("interrupted", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof CommandException fatal) {
        throw fatal;
      }
      if (!(e.getCause() instanceof IOException failure)) {
        throw new IllegalStateException("comparing a URL failed", e);
      }
      failures++;
      // One host that no longer exists must not hide the results of the others.
      consecutiveFailures += old.isDownAlone(probe.base()) ? 0 : 1;
      return Finding.of(
          UNKNOWN, probe.url().text(), "The old service did not answer: " + failure.getMessage());
    }
  }

  private static boolean isLimited(Probe probe, Simulation here) {
    return probe.link().settings().hasVisitLimit() || here.link().get("maxVisits") != null;
  }

  private Finding compare(Probe probe, Simulation here)
      throws IOException, InterruptedException, CommandException {
    String url = probe.url().text();
    if (isLimited(probe, here)) {
      return new FieldCheck(probe, null, here, urls).ofLimitedLink();
    }
    Reply reply = old.visit(probe.base(), probe.url(), here.reply()).orElse(null);
    if (reply == null) {
      return Finding.of(
          UNKNOWN,
          url,
          "The old service changes the destination between requests, as in an A/B test. Check the link's redirect rules.");
    }
    // Imports drop a trailing slash, which the old service may require.
    Optional<RequestUrl> slashed =
        RequestUrl.parse(url + "/").filter(_ -> !url.endsWith("/") && !probe.isSample());
    if (slashed.isPresent() && (reply.isMissing() || reply.redirectsTo(url + "/"))) {
      Simulation other = Simulation.of(api, List.of(slashed.get())).getFirst();
      Finding finding =
          compare(
              new Probe(probe.base(), slashed.get(), probe.link(), false, probe.refusal(), ""),
              other);
      if (finding.old() != null && finding.old().isRedirect() && !finding.old().redirectsTo(url)) {
        return finding;
      }
    }
    // The redirect for unknown codes may contain the code.
    UnaryOperator<Reply> withCode =
        unknown -> unknown.replacing(OldService.UNKNOWN_CODE, url.substring(probe.base().length()));
    Reply oldUnknown = withCode.apply(old.unknown(probe.base()));
    Reply hereUnknown = withCode.apply(Objects.requireNonNull(unknownHere.get(probe.base())));
    Verdict verdict = new Verdict(probe.url(), reply, oldUnknown, here.reply(), hereUnknown);
    boolean isFallback = verdict.oldKind() == Verdict.Kind.LIKE_UNKNOWN;
    if (reply.isRedirect()
        && !reply.redirectsToItself(probe.url())
        && (!isFallback || (here.isActive() && reply.matches(here.reply())))) {
      hasSeenRedirect = true;
    }
    Advice advice = new Advice(probe, verdict, here, urls, api);
    return verdict.result() == SAME
        ? advice.objection().orElse(new Finding(SAME, url, reply, here.reply(), "", ""))
        : advice.difference();
  }
}

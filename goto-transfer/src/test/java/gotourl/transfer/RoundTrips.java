package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.writer.CsvWriter;
import gotourl.click.Click;
import gotourl.link.AddOptions;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.service.LinkService;
import gotourl.link.service.LinkWriter;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.JsonTree;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryCredentials;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.model.Report;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A server for {@code go.example} whose links a test exports, edits and imports again. */
final class RoundTrips {
  static final BaseUrl BASE = new BaseUrl("https", "go.example");

  private static final int ADMIN = 7;

  private final LinkStore store;
  private final MemoryClicks clicks = new MemoryClicks();
  private final LinkClicks totals;
  private final Transfer transfer;
  private final Jobs jobs;
  private final List<String> omissions = new ArrayList<>();
  private long lastJob;

  RoundTrips(LinkStore store, Path jobDirectory) {
    this(store, jobDirectory, BASE);
  }

  RoundTrips(LinkStore store, Path jobDirectory, BaseUrl base) {
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(base, Set.of()));
    this.store = store;
    this.totals = new LinkClicks(new LinkService(store, policy), clicks);
    this.transfer = new Transfer(store, new MemoryCredentials(), policy, base).withClicks(clicks);
    this.jobs = new Jobs(jobDirectory, InstantSource.system());
  }

  /** The rows of a CSV file, each by the names of its columns. */
  record Sheet(List<Map<String, String>> rows) {
    Map<String, String> row(String code) {
      return rows.stream().filter(row -> code.equals(row.get("shortCode"))).findAny().orElseThrow();
    }

    Sheet set(String code, String column, String cell) {
      row(code).put(column, cell);
      return this;
    }

    Sheet keep(String... columns) {
      rows.forEach(row -> row.keySet().retainAll(List.of(columns)));
      return this;
    }

    Sheet drop(String... columns) {
      rows.forEach(row -> row.keySet().removeAll(List.of(columns)));
      return this;
    }

    String text() throws IOException {
      StringWriter text = new StringWriter();
      try (CsvWriter writer = CsvWriter.builder().build(text)) {
        writer.writeRecord(rows.getFirst().keySet());
        rows.forEach(row -> writer.writeRecord(row.values()));
      }
      return text.toString();
    }
  }

  Sheet sheet() throws IOException {
    List<Map<String, String>> rows = new ArrayList<>();
    try (var reader = CsvReader.builder().ofNamedCsvRecord(export(ExportFormat.CSV).substring(1))) {
      reader.forEach(row -> rows.add(new LinkedHashMap<>(row.getFieldsAsMap())));
    }
    return new Sheet(rows);
  }

  String export(ExportFormat format) throws IOException {
    var out = new ByteArrayOutputStream();
    omissions.clear();
    transfer.exporting(LinkFilter.ALL).run(out, new ExportOptions(format, false), omissions::add);
    return out.toString(UTF_8);
  }

  /** Returns the messages of the last export. */
  List<String> omissions() {
    return omissions;
  }

  List<String> replace(Sheet sheet) throws Exception {
    return load(OnConflict.REPLACE, sheet.text());
  }

  List<String> load(OnConflict policy, String file) throws Exception {
    return load(ImportOptions.DEFAULT.onConflict(policy), file);
  }

  List<String> load(OnConflict policy, byte[] file) throws Exception {
    return load(ImportOptions.DEFAULT.onConflict(policy), file);
  }

  List<String> load(ImportOptions options, String file) throws Exception {
    return load(options, file.getBytes(UTF_8));
  }

  /** Imports a file after its dry run, and returns each outcome with its code and values. */
  private List<String> load(ImportOptions options, byte[] file) throws Exception {
    String predicted = report(options.dry(), true, file);
    String report = report(options, true, file);
    assertThat(predicted).as("the dry run").isEqualTo(report);
    return outcomes(report);
  }

  /** Works like {@link #load}, without a dry run. */
  List<String> run(OnConflict policy, String file) throws Exception {
    return outcomes(report(ImportOptions.DEFAULT.onConflict(policy), true, file));
  }

  /** Returns the job of an import that must fail. */
  JobSummary failure(OnConflict policy, String file) throws Exception {
    JobSummary job = start(ImportOptions.DEFAULT.onConflict(policy), true, file.getBytes(UTF_8));
    assertThat(job.state()).isEqualTo(JobSummary.State.FAILED);
    return job;
  }

  private static List<String> outcomes(String report) {
    return report
        .lines()
        .map(JsonTree::object)
        .filter(line -> !line.containsKey("wholeFile"))
        .map(line ->
            (line.getOrDefault("outcome", "")
                    + " "
                    + line.getOrDefault("code", "")
                    + " "
                    + line.getOrDefault("values", "")
                    + changes(line))
                .replaceFirst("  ", " ")
                .strip())
        .toList();
  }

  private static String changes(Map<String, ?> line) {
    return line.get("changes") instanceof List<?> changes
        ? changes.stream()
            .flatMap(change -> ((Map<?, ?>) change).values().stream())
            .toList()
            .toString()
        : "";
  }

  String report(ImportOptions options, boolean allRows, String file) throws Exception {
    return report(options, allRows, file.getBytes(UTF_8));
  }

  private String report(ImportOptions options, boolean allRows, byte[] file) throws Exception {
    JobSummary job = start(options, allRows, file);
    assertThat(job.state()).as(job.message()).isEqualTo(JobSummary.State.DONE);
    lastJob = job.id();
    return TestImports.report(jobs, lastJob);
  }

  private JobSummary start(ImportOptions options, boolean allRows, byte[] file) throws Exception {
    var in = new ByteArrayInputStream(file);
    return jobs.runImport(transfer, "rows", options, allRows, ADMIN, in, _ -> {}).job();
  }

  Report lastReport() throws IOException {
    return jobs.find(lastJob).orElseThrow().report();
  }

  long lastJob() {
    return lastJob;
  }

  void undo(long job) throws Exception {
    JobSummary undo =
        jobs.startUndo(transfer, jobs.find(job).orElseThrow(), new UndoOptions(false, true), ADMIN);
    assertThat(TestImports.awaitEnd(jobs, undo.id()).state()).isEqualTo(JobSummary.State.DONE);
  }

  void create(String code, LinkContent content) {
    create(key(code), content);
  }

  void create(LinkKey key, LinkContent content) {
    assertThat(store.add(key, content, AddOptions.DEFAULT).toCompletableFuture().join())
        .isInstanceOf(LinkStore.Saved.class);
  }

  void edit(String code, UnaryOperator<LinkContent> change) {
    Link link = link(code);
    assertThat(new LinkWriter(store, store).replace(link, change.apply(link.content())))
        .isInstanceOf(LinkStore.Saved.class);
  }

  /** Gives a link one rule, which sends German visitors to this target. */
  void setRules(String code, String target) {
    RuleText rule = new RuleText(target, List.of(new ConditionText("language", null, "de")));
    Rules rules = ((Rules.Valid) RulesReader.read(List.of(rule))).rules();
    edit(code, link -> link.withSettings(link.settings().withRules(rules)));
  }

  void rename(String code, String to, boolean keepsAlias) {
    Link link = link(code);
    var moved = store.move(link.key(), link.version(), key(to), link.content(), keepsAlias);
    assertThat(moved.toCompletableFuture().join()).isInstanceOf(LinkStore.Saved.class);
  }

  void purge(String code) {
    Link link = link(code);
    assertThat(new LinkWriter(store, store).purge(link, link.version()))
        .isInstanceOf(LinkStore.Deleted.class);
  }

  /** Adds a domain if it is missing, and returns the key of a code in it. */
  LinkKey addDomain(String name, DomainOptions options, String code) {
    var _ =
        store.domains().create(name, false, Fallbacks.NONE, options).toCompletableFuture().join();
    return LinkKey.ofStored(store.domains().current().named(name).orElseThrow().domain(), code);
  }

  List<String> domainNames() {
    return store.domains().current().all().stream().map(NamedDomain::name).toList();
  }

  Optional<Link> find(String code) {
    return store.findLatest(key(code)).toCompletableFuture().join();
  }

  void click(LinkKey key, int times) {
    for (int i = 0; i < times; i++) {
      clicks.add(Click.at(link(key).number(), Instant.parse("2026-01-01T12:00:00Z")).build());
    }
  }

  /** Counts a visit toward a link's limit. */
  void useVisit(String code) {
    var _ = store.countVisit(key(code), link(code).number()).toCompletableFuture().join();
  }

  int visitsCounted(String code) {
    return store.visits(link(code).number());
  }

  /** Returns the clicks of a link as the dashboard shows them. */
  long visits(LinkKey key) {
    return totals.visits(link(key));
  }

  LinkKey key(String code) {
    return LinkKey.ofStored(store.domain(), code);
  }

  Link link(String code) {
    return link(key(code));
  }

  Link link(LinkKey key) {
    return store.findLatest(key).toCompletableFuture().join().orElseThrow();
  }
}

package gotourl.sequence;

import static gotourl.sequence.Mismatch.expect;
import static java.util.stream.Collectors.joining;

import gotourl.sequence.ModelImport.OnConflict;
import gotourl.sequence.ModelLink.OtherCode;
import java.util.Comparator;
import java.util.List;

/** The operations that run as jobs: exports, imports, replacements and undos. */
final class JobOperations {
  private static final String IMPORT = "import?hosts=match&onConflict=";

  private JobOperations() {}

  record Export(ExportFile format) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      String file = server.export(format);
      server.exports.put(format, file);
      // The order of the rows matters if a later import matches several of them to the same link.
      // The model therefore sorts its links in the order of the server's export.
      model.links.sort(Comparator.comparingInt(link -> format.position(file, link.url)));
      if (format == ExportFile.CSV && !server.engine.isCluster()) {
        CountChecks.checkCsv(file, model);
      }
      return true;
    }

    @Override
    public boolean apply(Model model) {
      model.exports.put(format, model.snapshot());
      return true;
    }

    @Override
    public String toString() {
      return "export as " + format.form;
    }
  }

  /**
   * Imports the most recent export of the given format. That export may have been taken many steps
   * earlier.
   */
  record ImportExport(ExportFile format, OnConflict onConflict) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      String file = server.exports.get(format);
      return file != null && importFile(server, format.mediaType, file, onConflict);
    }

    @Override
    public boolean apply(Model model) {
      Model export = model.exports.get(format);
      if (export == null) {
        return false;
      }
      if (format == ExportFile.GOTO) {
        model.tags.addAll(export.tags);
        configureDefaultDomain(model, export);
        return importWithDomains(model, export, export.links, ModelImport.Source.GOTO, onConflict);
      }
      if (onConflict == OnConflict.UPDATE && !export.inCsv().isEmpty()) {
        // A sync stops at the server's own sheet, which is then imported with keep.
        var _ = ModelImport.run(model, ModelImport.Source.CSV, OnConflict.KEEP, export.inCsv());
        return false;
      }
      return onConflict == OnConflict.REPLACE
          ? new ImportSheet(List.of()).apply(model)
          : ModelImport.run(model, ModelImport.Source.CSV, onConflict, export.inCsv());
    }

    @Override
    public String toString() {
      return "import the latest %s export with onConflict=%s".formatted(format.form, onConflict);
    }
  }

  /** Edits a copy of the most recent CSV export, and imports it with {@code onConflict=replace}. */
  record ImportSheet(List<SheetEdit> edits) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      String file = server.exports.get(ExportFile.CSV);
      if (file == null) {
        return false;
      }
      for (SheetEdit edit : edits) {
        file = edit.applyTo(file);
      }
      return importFile(server, ExportFile.CSV.mediaType, file, OnConflict.REPLACE);
    }

    @Override
    public boolean apply(Model model) {
      Model export = model.exports.get(ExportFile.CSV);
      if (export != null) {
        ModelImport.runSheet(model, export.inCsv(), edits);
      }
      return export != null;
    }

    @Override
    public String toString() {
      return "import the latest csv export with onConflict=replace, after entering " + edits;
    }
  }

  /** A row of a spreadsheet that someone has written by hand. */
  record Row(Url url, String target, String title, List<String> tags, List<String> aliases) {
    static final String HEADER = "code,domain,url,title,tags,aliases\n";

    ModelLink toLink() {
      Content content = Content.to(target).withTitle(title).withTags(tags);
      ModelLink link = new ModelLink(-1, url.stored(), content);
      aliases.forEach(code -> link.saveCode(url.withCode(code).stored(), OtherCode.ALIAS));
      return link;
    }

    String toCsv() {
      return String.join(
          ",",
          url.code(),
          url.domain().apiName(),
          target,
          title,
          String.join("|", tags),
          String.join("|", aliases));
    }

    @Override
    public String toString() {
      return "%s to %s%s%s%s"
          .formatted(
              url,
              target,
              title.isEmpty() ? "" : " titled " + title,
              tags.isEmpty() ? "" : " tagged " + tags,
              aliases.isEmpty() ? "" : " with the aliases " + aliases);
    }
  }

  record ImportRows(List<Row> rows, OnConflict onConflict) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      String file = rows.stream().map(Row::toCsv).collect(joining("\n", Row.HEADER, "\n"));
      return importFile(server, "text/csv", file, onConflict);
    }

    @Override
    public boolean apply(Model model) {
      return ModelImport.run(
          model, ModelImport.Source.ROWS, onConflict, rows.stream().map(Row::toLink).toList());
    }

    @Override
    public String toString() {
      return "import %s with onConflict=%s".formatted(rows, onConflict);
    }
  }

  /**
   * Runs {@code goto restore LINK -from BACKUP}, which works like an import with {@code
   * onConflict=replace}.
   */
  record RestoreFromBackup(Url url) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      return model.backup != null && server.restoreFromBackup(url);
    }

    @Override
    public boolean apply(Model model) {
      Model backup = model.backup;
      ModelLink link = backup == null ? null : backup.find(url).orElse(null);
      return backup != null
          && link != null
          && importWithDomains(
              model, backup, List.of(link), ModelImport.Source.BACKUP, OnConflict.REPLACE);
    }

    @Override
    public String toString() {
      return "restore " + url + " from the backup";
    }
  }

  /** Replaces a host in the targets of all links outside the trash. */
  record ReplaceHost(String host, String to) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      Json body = Json.of("mode", "host").with("find", host).with("replace", to);
      return server.runJob(server.send("POST", "replacements", body));
    }

    @Override
    public boolean apply(Model model) {
      ModelJob.run(
          model,
          () -> model.links.stream().filter(link -> !link.isTrashed()).forEach(this::replaceIn));
      return true;
    }

    private void replaceIn(ModelLink link) {
      Content content = link.content();
      link.save(
          content
              .withTarget(content.target().replace(host, to))
              .withVariant(content.variant().replace(host, to)));
    }

    @Override
    public String toString() {
      return "replace the host " + host + " with " + to;
    }
  }

  /** Undoes the latest job if {@code age} is 0, the one before it if it is 1, and so on. */
  record Undo(int age) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      return age < server.jobs.size()
          && server.runJob(
              server.send("POST", "jobs/" + server.jobs.reversed().get(age) + "/undo"));
    }

    @Override
    public boolean apply(Model model) {
      if (age >= model.jobs.size()) {
        return false;
      }
      ModelJob job = model.jobs.reversed().get(age);
      ModelJob.run(model, () -> job.undo(model));
      return true;
    }

    @Override
    public String toString() {
      return age == 0 ? "undo the latest job" : "undo the job %d before the latest".formatted(age);
    }
  }

  /** Imports a file, after a dry run that must change nothing and report the same counts. */
  private static boolean importFile(
      Server server, String mediaType, String file, OnConflict onConflict) {
    String path = IMPORT + onConflict;
    String before = server.export(ExportFile.GOTO);
    Server.Reply dryRun = server.upload(path + "&dryRun=true", mediaType, file);
    expect("the export after the dry run", server.export(ExportFile.GOTO), before);
    Server.Reply reply = server.upload(path, mediaType, file);
    expect("the status of the dry run", dryRun.status(), reply.status());
    for (String counts : List.of("rows", "aliases", "redirects")) {
      expect(
          "the " + counts + " of the dry run",
          dryRun.json().text(counts),
          reply.json().text(counts));
    }
    if (reply.isAccepted()) {
      server.jobs.add(reply.json().number("id"));
    } else {
      // An import that stops at a conflict may or may not have saved each of the later rows. A
      // second import saves the remaining rows, so that the result is predictable.
      Server.Reply rest = server.upload(IMPORT + OnConflict.KEEP, mediaType, file);
      expect("the status of the repeated import", rest.status(), 200);
    }
    return reply.isAccepted();
  }

  /**
   * Copies the default domain's options from the imported file, unless the domain already has an
   * option turned on. The domain becomes private only if there are no links yet, because an import
   * must not hide existing links.
   */
  private static void configureDefaultDomain(Model model, Model file) {
    List<Domain.Option> options = List.of(Domain.Option.values());
    if (options.stream().noneMatch(option -> model.has(Domain.DEFAULT, option))) {
      options.stream()
          .filter(option -> option != Domain.Option.PRIVATE || model.links.isEmpty())
          .forEach(option -> model.set(Domain.DEFAULT, option, file.has(Domain.DEFAULT, option)));
    }
  }

  /**
   * Imports links from Goto's own format. If a link's domain is private in the file but public on
   * the server, the link itself is made private.
   */
  private static boolean importWithDomains(
      Model model,
      Model file,
      List<ModelLink> links,
      ModelImport.Source source,
      OnConflict onConflict) {
    List<ModelLink> rows = links.stream().map(ModelLink::copy).toList();
    for (ModelLink row : rows) {
      if (file.isPrivate(row.url.domain()) && !model.isPrivate(row.url.domain())) {
        row.history.set(row.latest(), row.content().withPrivate(true));
      }
    }
    return ModelImport.run(model, source, onConflict, rows);
  }
}

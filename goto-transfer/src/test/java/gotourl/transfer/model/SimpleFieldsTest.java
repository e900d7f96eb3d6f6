package gotourl.transfer.model;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.field.LinkField;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.SampleValues;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.Transfer;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SimpleFieldsTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");
  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));

  @ParameterizedTest
  @EnumSource(names = {"GOTO", "CSV"})
  void everySimpleFieldSurvivesExportAndImport(ExportFormat format) throws IOException {
    List<LinkField> fields = LinkField.ALL.stream().filter(LinkField::isSimple).toList();
    MemoryStore source = new MemoryStore();
    for (LinkField field : fields) {
      Object value = SampleValues.of(field);
      LinkContent content =
          new LinkContent(
              "https://example.org/",
              field.set(LinkSettings.NONE, value),
              field.set(LinkMetadata.EMPTY, value),
              LinkContent.NO_AUTHOR);
      var _ = source.add(key(field.label()), content).toCompletableFuture().join();
      for (String alias : content.metadata().aliases()) {
        LinkContent record = content.movedTo(field.label(), true);
        var _ = source.add(key(alias), record).toCompletableFuture().join();
      }
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    transfer(source).exporting(LinkFilter.ALL).run(file, new ExportOptions(format, false), _ -> {});

    MemoryStore copy = new MemoryStore();
    Report report =
        transfer(copy)
            .importing("export", ImportOptions.DEFAULT, _ -> {})
            .run(new ByteArrayInputStream(file.toByteArray()));

    int aliases = ((List<?>) SampleValues.of(LinkField.ALIASES)).size();
    assertThat(report.added()).isEqualTo(fields.size() + aliases);
    for (LinkField field : fields) {
      Link link = BlockingReads.find(copy, key(field.label())).orElseThrow();
      assertThat(field.get(link.settings(), link.metadata()))
          .as(field.label())
          .isEqualTo(SampleValues.of(field));
    }
  }

  private static Transfer transfer(MemoryStore store) {
    return new Transfer(store, new MemoryCredentials(), POLICY, BASE);
  }
}

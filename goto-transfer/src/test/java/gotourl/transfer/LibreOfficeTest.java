package gotourl.transfer;

import static gotourl.transfer.ImportOptions.OnConflict.REPLACE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkContent;
import gotourl.link.domain.DomainOptions;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import gotourl.support.MemoryStore;
import gotourl.support.SampleLinkFields;
import gotourl.support.TagCounts;
import gotourl.transfer.RoundTrips.Sheet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens and saves an export with LibreOffice Calc, which detects numbers, dates and booleans. */
@Tag("office")
class LibreOfficeTest {

  private static final List<String> TEXTS =
      List.of(
          """
          007|1.10|1,50|100,200|1.000|1e5|5123456789012|12345678901234567890|0.123456789012345678|\
          50%|$5|5 €|(5)|-5|+49|=1+1|'quoted|true|wahr|1/2|1 1/2|1.2.3|12-24|2024-01|2024-01-31|\
          2024-01-31T12:00:00|31.1.2024|mar-1|Jan 2027|1. Mai|12:30|13:30|2026-0041|Grüße 😀\
          """
              .split("\\|"));

  /** The IDs by which LibreOffice's CSV filter names a language. */
  private static final Map<String, Integer> LANGUAGES = Map.of("en-US", 1033, "de-DE", 1031);

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"en-US,csv", "de-DE,csv", "en-US,xlsx", "de-DE,xlsx"})
  void aSavedExportChangesExactlyItsEditedCells(String language, String format) throws Exception {
    RoundTrips server = new RoundTrips(new MemoryStore(), directory.resolve("jobs"));
    createLinks(server);
    Sheet sheet = server.sheet();

    List<String> unedited = server.load(REPLACE, saved(sheet, language, format));
    List<String> edited =
        server.load(REPLACE, saved(sheet.set("link0", "note", "New"), language, format));

    assertThat(unedited).contains("respelled-cell [link0, tags, 007, 7]");
    // The remark that a workbook may display a number differently has no code.
    assertThat(unedited)
        .filteredOn(line -> !line.matches("respelled-cell .*|"))
        .containsOnly("same");
    assertThat(edited)
        .filteredOn(line -> !unedited.contains(line))
        .containsExactly("replaced [note, 007, New]");
  }

  private static void createLinks(RoundTrips server) throws Exception {
    for (int i = 0; i < TEXTS.size(); i++) {
      String text = TEXTS.get(i);
      LinkContent content = LinkContent.to("https://example.org/?a=" + i);
      for (LinkField field : List.of(LinkField.TITLE, LinkField.NOTE, LinkField.EXTERNAL_ID)) {
        content = field.restore(content, text);
      }
      server.create("link" + i, LinkField.TAGS.restore(content, TagCounts.tags(text.split(","))));
    }
    LinkPatch patch =
        LinkPatch.NONE.with(LinkField.ALIASES, null).with(LinkField.IMPORTED_VISITS, 1234567L);
    server.create("all", patch.applyTo(SampleLinkFields.withAll()));
    server.create("lines", LinkField.NOTE.restore(SampleLinkFields.PLAIN, "a\r\n\tb \n\"c\"; d"));
    for (String code : List.of("007", "1e5", "12-24", "1/2", "true", "mar-1")) {
      server.create(code, SampleLinkFields.PLAIN);
      server.create(
          server.addDomain("shop.example", DomainOptions.NONE, code), SampleLinkFields.PLAIN);
    }
    server.rename("12-24", "xmas", true);
    server.replace(server.sheet().set("link1", "aliases", "0815").set("link2", "aliases", "1.2"));
  }

  private byte[] saved(Sheet sheet, String language, String format) throws Exception {
    Path profile = Files.createDirectories(directory.resolve("profile/user"));
    Files.writeString(
        profile.resolve("registrymodifications.xcu"),
        """
        <oor:items xmlns:oor="http://openoffice.org/2001/registry">
          <item oor:path="/org.openoffice.Setup/L10N">
            <prop oor:name="ooSetupSystemLocale" oor:op="fuse"><value>%s</value></prop>
          </item>
        </oor:items>
        """
            .formatted(language));
    Path file = Files.writeString(directory.resolve("links.csv"), sheet.text());
    Path output = directory.resolve("saved");
    int separator = language.equals("de-DE") ? ';' : ',';
    Process office =
        new ProcessBuilder(
                "soffice",
                "-env:UserInstallation=" + Objects.requireNonNull(profile.getParent()).toUri(),
                "--headless",
                "--infilter=CSV:44,34,76,1,," + LANGUAGES.get(language) + ",false,true",
                "--convert-to",
                format.equals("csv")
                    ? "csv:Text - txt - csv (StarCalc):" + separator + ",34,76"
                    : format,
                "--outdir",
                output.toString(),
                file.toString())
            .redirectErrorStream(true)
            .start();
    String messages = new String(office.getInputStream().readAllBytes(), UTF_8);
    assertThat(office.waitFor()).as(messages).isZero();
    return Files.readAllBytes(output.resolve("links." + format));
  }
}

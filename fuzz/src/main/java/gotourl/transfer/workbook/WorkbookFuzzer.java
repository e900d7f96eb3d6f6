package gotourl.transfer.workbook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.fuzz.FuzzTarget;
import gotourl.support.Xlsx;
import gotourl.transfer.ImportChecks;
import gotourl.transfer.ImportInputs;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.workbook.SheetReader.SheetRow;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/** Excel workbooks. The first byte selects a {@link Form}, and the second the import options. */
final class WorkbookFuzzer implements FuzzTarget {
  private enum Form {
    /** The bytes of a ZIP archive. */
    ARCHIVE,
    /** The parts of a valid archive. Each has a line with its name, and ends with a form feed. */
    PARTS,
    /** The rows of a valid sheet. Each line has a number format, a value, a formula and a note. */
    ROWS
  }

  private static final String PARTS =
      """
      _rels/.rels
      <Relationship Type="/officeDocument" Target="w"/>\fw
      <w><workbookPr date1904="1"/><calcPr fullCalcOnLoad="1"/>\
      <sheet name="S" id="1" state="hidden"/></w>\f_rels/w.rels
      <!DOCTYPE r [<!ENTITY e "f">]><Relationship Id="1" Target="../s"/>\f_rels/s.rels
      <?xml version="1.0"?><Relationship Id="1" Target="http://t.test/#a"/>\fs
      <s><sheetData><row><c><v>code</v></c><c><is><t><![CDATA[url]]></t><rPh/></is></c></row>\
      <row r="2" hidden="1"><c t="d"><v>2024-01-02</v></c>\
      <c><f t="shared" si="0">HYPERLINK("http://t.test/"&amp;S!A2)</f></c></row>\
      <row r="3"><c t="b"><v>1</v></c><c r="B3"><f t="shared" si="0"/></c></row>\
      <row r="4"><c t="str"><v>_x0041_</v></c><c><v>t.test/b?c</v></c></row>\
      <row r="999"><c><f t="array" ref="A5:B6">HYPERLINK(1)</f><v>#N/A</v></c></row></sheetData>\
      <mergeCell ref="B4:B999"/><hyperlink ref="B4:C" id="1" location="d"/></s>
      """;

  private static final List<String> ROWS =
      List.of(
          "#,##0.0?,%;[Red](0);\"z\"\t-1234.5e3\tHYPERLINK(\"http://t.test/\"&$A$2,\"x\")\ta",
          "[$-409]dddd d mmm yy h:mm:ss AM/PM\t45000.5\t_xlfn.CONCAT(\"t.test/\",'S'!C2)\t<é>",
          "[<=9]\\a0_);General;@\t7\tIFERROR(IF(A2,HYPERLINK((C2)),{1}),\"\")\thttp://t.test/",
          "0".repeat(150) + ",".repeat(100) + "0\t7\t1\ta long format");

  @Override
  public List<byte[]> seeds() throws IOException {
    List<byte[]> seeds = new ArrayList<>();
    seeds.add(seed(Form.ARCHIVE, zip(PARTS)));
    seeds.add(seed(Form.PARTS, PARTS.getBytes(UTF_8)));
    for (String row : ROWS) {
      seeds.add(seed(Form.ROWS, row.getBytes(UTF_8)));
      seeds.add(seed(Form.PARTS, unzip(workbook(rows(row)))));
    }
    return seeds;
  }

  private static byte[] seed(Form form, byte[] content) {
    return ImportInputs.input(List.of(Form.values()).indexOf(form), content);
  }

  @Override
  public void check(byte[] input) throws IOException {
    if (input.length < ImportInputs.HEADER_BYTES) {
      return;
    }
    byte[] content = ImportInputs.file(input);
    byte[] file =
        switch (Form.values()[Math.floorMod(input[0], Form.values().length)]) {
          case ARCHIVE -> content;
          case PARTS -> zip(new String(content, ISO_8859_1));
          case ROWS -> {
            List<String[]> rows = rows(new String(content, UTF_8));
            byte[] workbook = workbook(rows);
            assertNotes(workbook, rows);
            yield workbook;
          }
        };
    ImportOptions options = ImportChecks.options(Optional.of(ImportFormat.WORKBOOK), input[1]);
    var _ = ImportChecks.assertRoundTrip(ImportChecks.read(file, options), options);
  }

  /** No format or formula makes a sheet unreadable, or changes the text of another cell. */
  private static void assertNotes(byte[] file, List<String[]> rows) throws IOException {
    Path path = Files.write(Files.createTempFile("fuzz", ".xlsx"), file);
    try (Workbook workbook = Workbook.open(WorkbookArchive.open(path));
        SheetReader sheet = workbook.read(workbook.sheets().getFirst())) {
      assertThat(sheet.next()).as("the header").isNotNull();
      for (String[] fields : rows) {
        SheetRow row = Objects.requireNonNull(sheet.next());
        if (row.damage().isEmpty()) {
          assertThat(row.cells().get(2).text()).isEqualTo(fields[3]);
        }
      }
      assertThat(sheet.next()).isNull();
    }
  }

  /** Splits the text into rows of four fields, without the characters that XML does not allow. */
  private static List<String[]> rows(String text) {
    return text.replaceAll("[\\p{C}&&[^\t\n]]", "")
        .lines()
        .map(line -> line.split("\t", -1))
        .filter(fields -> fields.length == 4 && !fields[3].isBlank())
        .toList();
  }

  private static byte[] workbook(List<String[]> rows) throws IOException {
    Xlsx xlsx = new Xlsx();
    List<@Nullable Object[]> cells = new ArrayList<>();
    cells.add(new Object[] {"code", "url", "note"});
    for (String[] fields : rows) {
      cells.add(
          new Object[] {
            new Xlsx.Styled(escaped(fields[1]), xlsx.style(fields[0])),
            new Xlsx.Raw("", "<f>" + escaped(fields[2]) + "</f>"),
            fields[3].replace("_", "_x005F_").replace(">", "_x003E_")
          });
    }
    return xlsx.sheet("S", cells.size(), cells::get).bytes();
  }

  private static String escaped(String text) {
    return Xlsx.escaped(text).replace(">", "&gt;");
  }

  private static byte[] zip(String parts) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Set<String> names = new HashSet<>();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (String part : parts.split("\f", -1)) {
        String[] nameAndXml = part.split("\n", 2);
        if (nameAndXml.length == 2 && names.add(nameAndXml[0])) {
          zip.putNextEntry(new ZipEntry(nameAndXml[0]));
          zip.write(nameAndXml[1].getBytes(ISO_8859_1));
        }
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] unzip(byte[] archive) throws IOException {
    ByteArrayOutputStream parts = new ByteArrayOutputStream();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        parts.write((entry.getName() + "\n").getBytes(UTF_8));
        zip.transferTo(parts);
        parts.write('\f');
      }
    }
    return parts.toByteArray();
  }
}

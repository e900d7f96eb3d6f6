package gotourl.sequence;

import de.siegmar.fastcsv.reader.CsvReader;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** The versions in a CSV file that is imported, and on the server, which chooses them. */
record Revisions(Map<String, Revision> inFile, Map<String, Revision> onServer) {
  static final Revisions NONE = new Revisions(Map.of(), Map.of());

  record Revision(int version, String changedAt) {}

  static Revisions of(String file, String currentExport) {
    return new Revisions(read(file), read(currentExport));
  }

  private static Map<String, Revision> read(String csv) {
    Map<String, Revision> revisions = new HashMap<>();
    CsvReader.builder()
        .ofNamedCsvRecord(csv)
        .forEach(row ->
            revisions.put(
                row.getField("shortUrl"),
                new Revision(
                    Integer.parseInt(row.getField("version")), row.getField("changedAt"))));
    return revisions;
  }

  /** Returns a negative number if the row is older than the record, and 0 if it is its version. */
  int compare(Url row, Url record) {
    Revision exported = inFile.get(row.shortUrl());
    Revision current = onServer.get(record.shortUrl());
    return exported == null || current == null
        ? 0
        : Comparator.comparingInt(Revision::version)
            .thenComparing(Revision::changedAt)
            .compare(exported, current);
  }
}

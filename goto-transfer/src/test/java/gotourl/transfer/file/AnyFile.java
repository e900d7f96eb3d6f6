package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.RowText;
import gotourl.transfer.model.Source;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Reads a file in the same way as an import without options, which detects the file's format. */
public final class AnyFile {

  private AnyFile() {}

  public static List<String> rows(String text) throws IOException {
    return rows(text.getBytes(UTF_8));
  }

  public static List<String> rows(byte[] bytes) throws IOException {
    return rows(bytes, TextOptions.DEFAULT);
  }

  public static List<String> rows(byte[] bytes, TextOptions options) throws IOException {
    SourceFile file = SourceFile.of(new ByteArrayInputStream(bytes));
    Optional<ImportFormat> format = file.format(options);
    if (format.isEmpty()) {
      return List.of("not recognised: " + file.reason(options));
    }
    try (Source source = file.source(format.get(), options)) {
      return RowText.of(source);
    }
  }
}

package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.file.SourceFile;
import gotourl.transfer.file.table.TextOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The inputs of a target for some import formats. The first byte selects a format or its detection,
 * the second selects the other options, and the rest is the file.
 */
public record ImportInputs(List<ImportFormat> formats) {
  public static final int HEADER_BYTES = 2;

  /** The formats that the package {@code redirects} reads. A CSV file can have patterns too. */
  public static final ImportInputs REDIRECTS =
      new ImportInputs(
          List.of(
              ImportFormat.APACHE,
              ImportFormat.CADDY,
              ImportFormat.CSV,
              ImportFormat.FIREBASE,
              ImportFormat.GOLINK,
              ImportFormat.NETLIFY,
              ImportFormat.NETLIFY_TOML,
              ImportFormat.NGINX,
              ImportFormat.OUR_STATIC,
              ImportFormat.REDIRECTION,
              ImportFormat.TOML,
              ImportFormat.TROTTO,
              ImportFormat.VERCEL,
              ImportFormat.YAML));

  /** CSV and all other formats except workbooks, including any that are added later. */
  public static final ImportInputs LINKS =
      new ImportInputs(
          Stream.of(ImportFormat.values())
              .filter(format -> format == ImportFormat.CSV || !REDIRECTS.formats.contains(format))
              .filter(format -> format != ImportFormat.WORKBOOK)
              .toList());

  private static final Pattern TEXT_BLOCK = Pattern.compile("(?s)\"\"\"\n(.*?)(?<!\\\\)\"\"\"");
  private static final int MAX_SEED_BYTES = 8_192;

  public ImportOptions options(byte[] input) {
    int index = Math.floorMod(input[0], formats.size() + 1);
    return ImportChecks.options(
        index == 0 ? Optional.empty() : Optional.of(formats.get(index - 1)), input[1]);
  }

  public static byte[] file(byte[] input) {
    return Arrays.copyOfRange(input, HEADER_BYTES, input.length);
  }

  /** Returns an input with the first set of options. */
  public static byte[] input(int selector, byte[] file) {
    return ByteBuffer.allocate(HEADER_BYTES + file.length)
        .put((byte) selector)
        .put(HEADER_BYTES, file)
        .array();
  }

  /** Returns inputs for these files and the samples of the tests. Each format must have one. */
  public List<byte[]> seeds(List<byte[]> files) throws IOException {
    List<byte[]> seeds = new ArrayList<>();
    Set<ImportFormat> missing = EnumSet.copyOf(formats);
    for (byte[] file : Stream.concat(files.stream(), samples().stream()).toList()) {
      try (SourceFile source = SourceFile.of(new ByteArrayInputStream(file))) {
        Optional<ImportFormat> format =
            source.format(TextOptions.DEFAULT).filter(formats::contains);
        if (format.isPresent()) {
          seeds.add(input(formats.indexOf(format.get()) + 1, file));
          if (missing.remove(format.get())) {
            seeds.add(input(0, file));
          }
        }
      }
    }
    assertThat(missing).as("the formats without a seed").isEmpty();
    return seeds;
  }

  /** Returns the resources and the text blocks of the module's tests. */
  private static List<byte[]> samples() throws IOException {
    List<byte[]> samples = new ArrayList<>();
    try (Stream<Path> paths = Files.walk(Path.of("goto-transfer/src/test"))) {
      for (Path path : paths.filter(Files::isRegularFile).sorted().toList()) {
        if (path.toString().endsWith(".java")) {
          // Only the compiler can translate Unicode escapes.
          TEXT_BLOCK
              .matcher(Files.readString(path).replaceAll("\\\\+u", "u"))
              .results()
              .map(block -> block.group(1).stripIndent().translateEscapes())
              .forEach(text -> samples.add(text.getBytes(UTF_8)));
        } else if (Files.size(path) <= MAX_SEED_BYTES) {
          samples.add(Files.readAllBytes(path));
        }
      }
    }
    return samples;
  }
}

package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.output.OutputFile;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.console.CommandException;
import gotourl.qr.QrArchive;
import gotourl.text.Plural;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs {@code goto qr -zip}, which writes the file only if all links exist. */
record QrArchiveDownload(ApiClient api, ResultPrinter results) {

  void run(String argument, Map<String, List<String>> style, byte @Nullable [] logo, String name)
      throws CommandException {
    LinkResolver.Running server = new LinkResolver.Running(api);
    Set<Map<String, String>> links = new LinkedHashSet<>();
    for (String text : argument.equals(BulkEdit.STANDARD_INPUT) ? readLines() : List.of(argument)) {
      LinkPath link = server.resolve(text);
      links.add(
          link.domain()
              .map(domain -> Map.of("shortCode", link.code(), "domain", domain))
              .orElseGet(() -> Map.of("shortCode", link.code())));
    }
    Map<String, Object> body = new HashMap<>(Map.of("links", List.copyOf(links)));
    if (logo != null) {
      body.put("logo", Base64.getEncoder().encodeToString(logo));
    }
    try (OutputFile out = OutputFile.of(name, results.terminal())) {
      api.download("qr.zip" + ApiClient.query(style), body, zip -> zip.transferTo(out.stream()));
      out.finish();
    } catch (IOException e) {
      throw new CommandException(name + " cannot be written: " + e.getMessage(), e);
    }
    if (!name.equals(OutputFile.STANDARD_OUTPUT)) {
      results.print(
          Map.of("file", name), Plural.of(links.size(), "QR code") + " written to " + name);
    }
  }

  private List<String> readLines() throws CommandException {
    List<String> lines = new ArrayList<>();
    var _ =
        InputLines.read(
            results.terminal(),
            (line, _) -> {
              if (lines.size() == QrArchive.MAX_IMAGES) {
                throw new CommandException(
                    "a ZIP file can have at most 1,000 QR codes; split the list of links");
              }
              lines.add(line);
            });
    if (lines.isEmpty()) {
      throw new CommandException("standard input has no links");
    }
    return lines;
  }
}

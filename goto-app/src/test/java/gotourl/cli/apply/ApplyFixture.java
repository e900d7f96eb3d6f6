package gotourl.cli.apply;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.support.JsonTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A server for each test of {@code goto apply}, with a file and an API key for the tag git. */
abstract class ApplyFixture {
  @TempDir Path dir;

  @SuppressWarnings("NullAway.Init") // start() initializes it.
  CliTestServer server;

  /** An API key that is limited to the tag. */
  @SuppressWarnings("NullAway.Init") // start() initializes it.
  String key;

  @BeforeEach
  void startServer() throws CommandException {
    start(dir, Map.of(Setting.HTTP, "127.0.0.1:0", Setting.SCHEMES, "mailto"));
  }

  void start(Path directory, Map<Setting, String> settings) throws CommandException {
    server = new CliTestServer(directory, settings);
    key =
        server
            .run("secrets", "new", "ci", "-scopes=read,create,write", "-tags=git")
            .out()
            .getFirst();
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  /** Returns a file with a link for each text such as {@code docs} or {@code docs aliases: [a]}. */
  static String links(String... links) {
    return Stream.of(links)
        .map(link -> (link + " ").split(" ", 2))
        .map(parts ->
            "- {shortCode: %s, longUrl: 'https://t.test/', %s}\n".formatted(parts[0], parts[1]))
        .collect(joining());
  }

  Output apply(String yaml, String... options) throws IOException {
    return apply(Files.writeString(dir.resolve("links.yaml"), yaml), options);
  }

  Output apply(Path file, String... options) {
    return server.runAs(
        key,
        Stream.concat(Stream.of("apply", file.toString(), "-tag=git"), Stream.of(options))
            .toArray(String[]::new));
  }

  /** Applies a file, checks that a second run has nothing to do, and returns the plan. */
  List<String> converge(String yaml, String... options) throws IOException {
    Output first =
        apply(yaml, Stream.concat(Stream.of("-force"), Stream.of(options)).toArray(String[]::new));
    assertThat(first.code()).as(first.toString()).isZero();
    assertThat(apply(yaml, "-force", "-check").out()).containsExactly(summary("no changes"));
    return first.out().subList(0, first.out().size() - 1);
  }

  String summary(String text) {
    return text + " (at " + server.url() + ")";
  }

  @Nullable Object field(String link, String name) {
    return JsonTree.object(server.run("get", link, "-json").line()).get(name);
  }

  List<String> everything() {
    return server.run("list", "-json", "-limit=all", "-state=active,disabled,moved,binned").out();
  }

  void addShop() {
    Output added =
        server.run(
            "domains",
            "add",
            "shop.example",
            "-case-sensitive=off",
            "-default-extra-path=append",
            "-ignore-separators");
    assertThat(added.code()).as(added.toString()).isZero();
  }

  /** Asserts that the command fails and changes nothing, and returns its last error. */
  String refusal(String yaml, String... options) throws IOException {
    List<String> before = everything();
    Output output = apply(yaml, options);
    assertThat(output.code()).as(output.toString()).isOne();
    assertThat(everything()).isEqualTo(before);
    return output.err().getLast();
  }

  /** Runs a command with the admin's API key, and asserts that it succeeds. */
  void asAdmin(String... words) {
    Output output = server.runWithInput("sesame\n", words);
    assertThat(output.code()).as(output.toString()).isZero();
  }
}

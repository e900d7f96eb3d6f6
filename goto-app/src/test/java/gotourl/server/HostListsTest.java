package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.console.CommandException;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.LogLines;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostListsTest {

  private static final String EVIL = "http://evil.example/";
  private static final String OTHER = "http://other.example/";

  @TempDir Path dir;

  private final UrlPolicy policy =
      new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("localhost:3000"), Set.of()));

  private Path file;

  @BeforeEach
  void writeAList() throws IOException {
    file = dir.resolve("blocked");
    Files.writeString(file, "evil.example\n");
  }

  @Test
  void takesEffectWhenOpened() throws CommandException {
    open();
    assertThat(policy.permits(EVIL)).isFalse();
    assertThat(policy.permits(OTHER)).isTrue();
  }

  @Test
  void aChangedFileIsLoadedOnceItStopsChanging() throws Exception {
    HostLists list = open();
    Files.writeString(file, "other.exa");
    list.poll();
    Files.writeString(file, "other.example\n# and more\n");
    list.poll();
    assertThat(policy.permits(OTHER)).isTrue();
    list.poll();
    assertThat(policy.permits(OTHER)).isFalse();
    assertThat(policy.permits(EVIL)).isTrue();
  }

  @Test
  void aReplacedFileIsLoaded() throws Exception {
    HostLists list = open();
    Path next = Files.writeString(dir.resolve("next"), "a-host.test\n");
    Files.setLastModifiedTime(next, Files.getLastModifiedTime(file));
    Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
    assertThat(Files.size(file)).isLessThan("evil.example\n".length());
    list.poll();
    list.poll();
    assertThat(policy.permits(EVIL)).isTrue();
  }

  @Test
  void aFileWithOnlyInvalidLinesLeavesTheOldListActive() throws Exception {
    HostLists list = open();
    for (byte[] bytes :
        new byte[][] {
          "http://good.example/\n".getBytes(StandardCharsets.UTF_8), {(byte) 0xff, '\n'}
        }) {
      Files.write(file, bytes);
      list.poll();
      list.poll();
      assertThat(policy.permits(EVIL)).isFalse();
      assertThat(policy.permits("http://good.example/")).isTrue();
    }
    Files.delete(file);
    list.poll();
    list.poll();
    assertThat(policy.permits(EVIL)).isFalse();
    Files.writeString(file, "");
    list.poll();
    list.poll();
    assertThat(policy.permits(EVIL)).isTrue();
  }

  @Test
  void aSignalReloadsTheFileImmediately() throws Exception {
    HostLists list = open();
    Files.writeString(file, "other.example\n");
    list.reloadable().forEach(part -> part.reload().run());
    assertThat(policy.permits(OTHER)).isFalse();
  }

  @Test
  void aBlocklistSkipsAndReportsEveryInvalidLine() throws Exception {
    String invalid =
        "https://spam.example/page\n0.0.0.0 a..b\ncaf\u00e9.example\n" + "a".repeat(5_000);
    Files.writeString(file, invalid + "\nevil.example # caf\u00e9\n", StandardCharsets.ISO_8859_1);

    try (LogLines log = LogLines.of(WatchedFile.class)) {
      HostLists list = open();
      assertThat(policy.permits(EVIL)).isFalse();
      for (int line = 1; line <= 4; line++) {
        String place = file + ", line " + line + ": ";
        assertThat(log.lines()).anyMatch(each -> each.contains(place));
      }

      Files.writeString(file, invalid + "\nother.example\n", StandardCharsets.ISO_8859_1);
      list.reloadable().forEach(part -> part.reload().run());
      assertThat(policy.permits(OTHER)).isFalse();
    }
  }

  @Test
  void aBlocklistWithOnlyInvalidLinesDoesNotPreventTheStart() throws Exception {
    Files.writeString(file, "http://other.example/\n");
    open();
    assertThat(policy.permits(OTHER)).isTrue();
  }

  @Test
  void aMostlyInvalidBlocklistIsReportedUntilItIsFixed() throws Exception {
    Files.writeString(file, "<html>\n<h1>Bad Gateway</h1>\nnginx\n</html>\n");
    HostLists list = open();
    assertThat(list.reloads().flatMap(status -> status.failure().stream()))
        .singleElement()
        .asString()
        .contains(file.toString(), "most lines are invalid");

    Files.writeString(file, "evil.example\nother.example\n<br>\n");
    list.reloadable().forEach(part -> part.reload().run());
    assertThat(list.reloads()).allMatch(status -> status.failure().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkSelectsTheEncoding(String charset) throws Exception {
    Files.writeString(file, "\uFEFFevil.example\r\n", Charset.forName(charset));
    open();
    assertThat(policy.permits(EVIL)).isFalse();
  }

  @Test
  void anInvalidAllowlistFailsStartupWithOneLineGivingLocationAndReason() throws IOException {
    for (String line : List.of("evil.example/path", "caf\u00e9.example")) {
      Files.writeString(file, "good.example\n\n" + line, StandardCharsets.ISO_8859_1);
      assertThatThrownBy(() -> HostLists.open(Optional.empty(), Optional.of(file), policy))
          .isInstanceOf(CommandException.class)
          .hasMessageContaining(file + ", line 3: ")
          .hasMessageNotContaining("\n");
    }
  }

  @Test
  void aMissingListFailsStartup() throws IOException {
    Files.delete(file);
    assertThatThrownBy(this::open)
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("not exist");
  }

  private HostLists open() throws CommandException {
    return HostLists.open(Optional.of(file), Optional.empty(), policy);
  }

  @Test
  void anEmptyAllowlistIsRefusedAtTheStartAndOnAReload() throws Exception {
    HostLists lists = HostLists.open(Optional.empty(), Optional.of(file), policy);
    Files.writeString(file, "# no hosts\n");
    lists.poll();
    lists.poll();
    assertThat(policy.permits(EVIL)).isTrue();
    assertThat(policy.permits(OTHER)).isFalse();

    assertThatThrownBy(() -> HostLists.open(Optional.empty(), Optional.of(file), policy))
        .hasMessageContaining("The allowlist is empty");
  }
}

package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.console.CommandException;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
  void anInvalidFileLeavesTheOldListActive() throws Exception {
    HostLists list = open();
    for (byte[] bytes :
        new byte[][] {
          "good.example\nhttp://x/\n".getBytes(StandardCharsets.UTF_8), {(byte) 0xff, '\n'}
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
  void anInvalidListFailsStartupWithOneLineGivingLocationAndReason() throws IOException {
    Files.writeString(file, "good.example\n\nevil.example/path\n");
    assertThatThrownBy(this::open)
        .isInstanceOf(CommandException.class)
        .hasMessageContaining(file + ", line 3: ")
        .hasMessageNotContaining("\n");
    Files.delete(file);
    assertThatThrownBy(this::open)
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("not exist");
    Files.write(file, new byte[] {(byte) 0xff});
    assertThatThrownBy(this::open)
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("UTF-8");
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

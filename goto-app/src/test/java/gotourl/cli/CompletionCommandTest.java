package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import gotourl.cli.command.Command;
import gotourl.cli.command.CommandOption;
import gotourl.cli.command.OptionValues;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the completion scripts in real shells. */
class CompletionCommandTest {

  @TempDir Path dir;

  @Test
  void commandsAreOffered() throws Exception {
    assertThat(offered("")).containsAll(Main.COMMANDS.stream().map(Command::name).toList());
    assertThat(offered("h")).containsExactlyInAnyOrder("history", "help");
    assertThat(offered("help", "ad")).containsExactly("add");
    assertThat(offered("ls", "-sear")).as("by another name").containsExactly("-search");
  }

  @Test
  void theFlagsOfACommandAreOfferedAndNoOthers() throws Exception {
    for (Command command : Main.COMMANDS) {
      List<String> flags = command.flags().stream().map(flag -> "-" + flag.name()).toList();
      assertThat(offered(command.name(), "-"))
          .as(command.name())
          .containsExactlyInAnyOrderElementsOf(flags);
    }
    assertThat(offered("add", "-ti")).containsExactly("-title");
    assertThat(offered("list", "-json", "-created-")).hasSize(2);
    assertThat(offered("-")).contains("-http").doesNotContain("-title");
  }

  @Test
  void flagsHaveAsManyDashesAsWereTyped() throws Exception {
    assertThat(offered("add", "--ti")).containsExactly("--title");
    assertThat(offered("add", "--")).contains("--title", "--json").doesNotContain("-title");
  }

  @Test
  void theValuesOfAFlagAreOffered() throws Exception {
    assertThat(offered("serve", "-sync", "")).containsExactly("always", "1s", "never");
    assertThat(offered("export", "x", "--to", "n")).containsExactly("nginx-map", "netlify");
    assertThat(offered("import", "-from", "yo")).contains("yourls-sql");
    assertThat(offered("list", "-state", "=", "us")).as("-state=us").containsExactly("used-up");
    assertThat(offered("list", "-state", "active,ex"))
        .as("of a list its last part")
        .containsExactly("active,expired");
    assertThat(offered("add", "-title", "")).as("anything").isEmpty();
    assertThat(offered("stats", "-by", "country,dev")).containsExactly("country,device");
    assertThat(offered("stats", "-by", "ta")).containsExactly("target", "tag");
    assertThat(offered("stats", "-from", "")).as("a time").isEmpty();
  }

  @Test
  void everyValueOfferedForASettingIsValid() {
    for (Setting setting : Setting.values()) {
      for (String word : OptionValues.of(new CommandOption(setting.key(), setting.label(), ""))) {
        assertThat(Configuration.load(Map.of(setting, word), Map.of()))
            .as(setting + "=" + word)
            .isInstanceOf(Configuration.Valid.class);
      }
    }
  }

  @Test
  void zshOffersTheSame() throws Exception {
    assumeThat(Path.of("/bin/zsh")).as("zsh is installed").isExecutable();
    Files.writeString(dir.resolve("completion"), script("zsh"));
    String ask =
        """
        autoload -Uz compinit && compinit -u -d ./dump
        source ./completion
        emulate -L sh
        COMP_WORDS=(goto %s)
        COMP_CWORD=%d
        _complete_goto
        printf '%%s\\n' "${COMPREPLY[@]}"
        """;
    assertThat(runShell("/bin/zsh", "-f", "-c", ask.formatted("add --ti", 2)))
        .containsExactly("--title");
    assertThat(runShell("/bin/zsh", "-f", "-c", ask.formatted("list -state=active,ex", 2)))
        .containsExactly("-state=active,expired");
    assertThat(runShell("/bin/zsh", "-f", "-c", ask.formatted("his", 1)))
        .containsExactly("history");
  }

  @Test
  void fishOffersTheSame() throws Exception {
    assumeThat(Path.of("/usr/bin/fish")).as("fish is installed").isExecutable();
    Files.writeString(dir.resolve("completion"), script("fish"));
    assertThat(fish("goto his")).containsExactly("history");
    assertThat(fish("goto add --ti")).containsExactly("--title");
    assertThat(fish("goto add -ti")).containsExactly("-title");
    assertThat(fish("goto ls -state us")).containsExactly("used-up");
    assertThat(fish("goto secrets re")).containsExactlyInAnyOrder("revoke", "reset");
  }

  /** Returns fish's completions, without the tab and the description that fish appends to each. */
  private List<String> fish(String line) throws IOException, InterruptedException {
    String ask = "source ./completion; complete -C '" + line + "'";
    return runShell("/usr/bin/fish", "--no-config", "-c", ask).stream()
        .map(offer -> offer.replaceFirst("\t.*", ""))
        .toList();
  }

  @Test
  void theValuesOfAnArgumentAreOffered() throws Exception {
    assertThat(offered("completion", "")).contains("bash", "zsh", "fish");
    assertThat(offered("secrets", "re")).contains("revoke", "reset").doesNotContain("new");
    assertThat(offered("users", "re")).contains("reset", "revoke", "recover");
    assertThat(offered("users", "edit", "2", "-role", ""))
        .containsExactly("viewer", "member", "editor", "admin");
  }

  @Test
  @Tag("slow")
  void filesAreOfferedWhereAFileIsExpected() throws Exception {
    Files.createFile(dir.resolve("picture.svg"));
    assertThat(offered("qr", "-svg", "pic")).containsExactly("picture.svg");
  }

  @Test
  void secretFlagsAreNotOffered() throws Exception {
    assertThat(offered("list", "-s")).contains("-search", "-server").doesNotContain("-secret");
    assertThat(script("fish")).doesNotContain("-o secret ", "-o admin-secret ");
  }

  /**
   * Checks only the text of the script, so that it is also tested on machines without the fish
   * shell.
   */
  @Test
  void theFishScriptHasEveryCommandAndFlag() {
    String script = script("fish");
    assertThat(script.lines())
        .allMatch(line ->
            line.matches(
                "complete -c goto (-f|-n (\\w+|'[\\w -]+') -(a ([\\w-]+|'[\\w -]+')|o [\\w-]+ -l"
                    + " [\\w-]+( -x( -a '[\\w. -]+')?| -r -F)?) -d"
                    + " '([^'\\\\]|\\\\['\\\\])+')"));
    for (Command command : Main.COMMANDS) {
      assertThat(script).contains(" -a " + command.name() + " -d ");
      for (CommandOption flag : command.options()) {
        assertThat(script)
            .containsPattern(
                "from " + command.name() + "[\\w ]*' -o " + flag.name() + " -l " + flag.name());
      }
    }
    assertThat(script).contains("from serve' -o sync -l sync -x -a 'always 1s never'");
  }

  @Test
  void anUnknownShellIsRejected() {
    assertThat(run(new ByteArrayOutputStream(), "tcsh")).isEqualTo(ExitCode.USAGE_ERROR);
  }

  /** Returns Bash's completions for the last of these words. */
  private List<String> offered(String... words) throws IOException, InterruptedException {
    Files.writeString(dir.resolve("completion"), script("bash"));
    String all =
        Arrays.stream(words).map(word -> "'" + word + "'").collect(Collectors.joining(" "));
    String ask =
        """
        compopt() { :; } # only a completion of bash's own may call the real one
        source ./completion
        COMP_WORDS=(goto %s)
        COMP_CWORD=%d
        COMP_LINE="${COMP_WORDS[*]} "
        _complete_goto
        printf '%%s\\n' "${COMPREPLY[@]}"
        """
            .formatted(all, words.length);
    return runShell("bash", "--norc", "-c", ask);
  }

  private List<String> runShell(String... command) throws IOException, InterruptedException {
    Process shell =
        new ProcessBuilder(command).directory(dir.toFile()).redirectErrorStream(true).start();
    String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    shell.waitFor();
    return Stream.of(said.split("\n")).filter(line -> !line.isBlank()).toList();
  }

  private static String script(String shell) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThat(run(out, shell)).isEqualTo(ExitCode.DONE);
    return out.toString(StandardCharsets.UTF_8);
  }

  private static int run(ByteArrayOutputStream out, String shell) {
    PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
    return Main.run(new Terminal(print, print), Map.of(), "completion", shell);
  }
}

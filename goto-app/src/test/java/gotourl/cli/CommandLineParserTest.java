package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.access.ApiKeysCommand;
import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandLineParser;
import gotourl.cli.command.CommandOption;
import gotourl.cli.data.ImportCommand;
import gotourl.cli.links.ListCommand;
import gotourl.cli.links.RemoveCommand;
import gotourl.cli.remote.RemoteCommand;
import gotourl.config.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineParserTest {

  @Test
  void serveIsTheDefaultCommand() {
    assertThat(run().command()).isInstanceOf(ServeCommand.class);
    assertThat(run().flags()).isEmpty();
    assertThat(run("serve").command()).isInstanceOf(ServeCommand.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-http=:1", "--http=:1", "-http :1", "--http :1"})
  void flagsTakeOneOrTwoDashesAndAnOptionalEqualsSign(String words) {
    assertThat(run(words.split(" ")).flags()).containsExactly(Map.entry(Setting.HTTP, ":1"));
  }

  @ParameterizedTest
  @EnumSource
  void everySettingIsAFlag(Setting setting) {
    Command command =
        Main.COMMANDS.stream()
            .filter(any -> setting.appliesTo(any.info().use()))
            .findFirst()
            .orElseThrow();
    for (String flag : List.of("-" + setting.key() + "=x", "--" + setting.key() + "=x")) {
      List<String> words = new ArrayList<>(List.of(flag, command.name()));
      if (command.fullInfo().requiredArguments() > 0) {
        words.add("argument");
      }
      assertThat(run(words.toArray(String[]::new)).flags())
          .containsExactly(Map.entry(setting, "x"));
    }
  }

  @Test
  void aSwitchAloneMeansTrueAndTakesNoArgument() {
    assertThat(run("-sequential").flags()).containsEntry(Setting.SEQUENTIAL, "true");
    assertThat(run("-sequential", "serve").flags()).containsEntry(Setting.SEQUENTIAL, "true");
    assertThat(run("-sequential=false").flags()).containsEntry(Setting.SEQUENTIAL, "false");
    CommandLineParser.Run importing = run("import", "-case-insensitive", "store.gob");
    assertThat(importing.input().at(0)).isEqualTo("store.gob");
    assertThat(importing.flags()).containsEntry(Setting.CASE_INSENSITIVE, "true");
  }

  @Test
  void aSwitchMayBeFollowedByOnOrOff() {
    assertThat(run("-outbound", "on", "-shlink-api", "-clicks", "off", "serve").flags())
        .isEqualTo(
            Map.of(Setting.OUTBOUND, "on", Setting.SHLINK_API, "true", Setting.CLICKS, "off"));
    for (String words :
        List.of("edit a -private off", "edit -private off a", "edit a -private=off")) {
      assertThat(run(words.split(" ")).input())
          .isEqualTo(new CommandInput(List.of("a"), Map.of("private", List.of("false"))));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tags list",
        "jobs",
        "import -from-data d",
        "stats -orphans",
        "shares add -tag t",
        "restore -from d -all",
        "restore a -from d"
      })
  void aWordAfterASwitchIsItsValueIfTheCommandHasNoUseForIt(String words) {
    assertThat(run((words + " -json off").split(" ")).input().all("json")).containsExactly("false");
  }

  @ParameterizedTest
  @ValueSource(strings = {"get -json off", "stats -json off", "tags rm -json off"})
  void aWordAfterASwitchIsAnArgumentIfItCanBeOne(String words) {
    CommandInput input = run(words.split(" ")).input();
    assertThat(input.arguments()).endsWith("off");
    assertThat(input.all("json")).containsExactly("true");
  }

  @Test
  void theHelpOfEveryCommandStartsWithAValidExample() {
    for (Command command : Main.COMMANDS) {
      String example = show("help", command.name()).split("\nExample:\n  goto ", 2)[1];
      CommandLineParser.Run parsed = run(example.lines().findFirst().orElseThrow().split(" "));
      assertThat(parsed.command()).isSameAs(command);
      assertThat(command.accepts(parsed.input())).as(command.name()).isTrue();
    }
  }

  @Test
  void theHelpShowsTheCommonOptionsUnlessAllAreRequested() {
    assertThat(show("help", "import"))
        .contains("\n  -dry-run", "Run \"goto help import -all\" for ")
        .doesNotContain("-save-queue");
    assertThat(show("help", "serve").lines()).hasSizeLessThan(70);
    assertThat(show("import", "-h", "--all"))
        .isEqualTo(show("help", "import", "-all"))
        .contains("-save-queue")
        .doesNotContain("more options");
  }

  @Test
  void theLastValueOfAFlagWinsAsInGo() {
    assertThat(run("-host", "a", "-host", "b").flags()).containsEntry(Setting.HOST, "b");
    assertThat(run("-file", "a", "verify", "-file", "b").flags()).containsEntry(Setting.FILE, "b");
  }

  @Test
  void listenAddressesAccumulateInAnyPosition() {
    assertThat(run("-http", ":1", "-http=:2").flags()).containsEntry(Setting.HTTP, ":1,:2");
    assertThat(run("-https", ":1", "serve", "-https", ":2").flags())
        .containsEntry(Setting.HTTPS, ":1,:2");
  }

  @Test
  void aRepeatableFlagAccumulates() {
    assertThat(run("-trust-proxy", "a,b", "-trust-proxy=c", "serve", "-trust-proxy", "d").flags())
        .containsExactly(Map.entry(Setting.TRUST_PROXY, "a,b,c,d"));
  }

  @Test
  void flagsMayAppearBeforeOrAfterTheCommandAndItsArgument() {
    for (String words : List.of("-file d import f", "import -file d f", "import f -file d")) {
      CommandLineParser.Run importing = run(words.split(" "));
      assertThat(importing.command()).isInstanceOf(ImportCommand.class);
      assertThat(importing.flags()).containsExactly(Map.entry(Setting.FILE, "d"));
      assertThat(importing.input().at(0)).isEqualTo("f");
    }
  }

  @Test
  void theArgumentOfDumpMayBeLeftOut() {
    assertThat(run("dump").input().at(0)).isEmpty();
    assertThat(run("dump", "here").input().at(0)).isEqualTo("here");
    assertThat(invalid("backup").errors()).containsExactly("\"goto backup\" requires DIR");
    assertThat(run("backup", "--follow", "there").flags())
        .containsExactly(Map.entry(Setting.FOLLOW, "true"));
  }

  @Test
  void anEmptyValueIsAValue() {
    assertThat(run("-http=").flags()).containsEntry(Setting.HTTP, "");
  }

  @Test
  void everythingAfterADoubleDashIsAnArgument() {
    assertThat(run("get", "--", "-x").input().at(0)).isEqualTo("-x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-", "-5", "-draft", "--", "-json", "list", "", "a=b"})
  void anyValueCanFollowAnEqualsSign(String value) {
    assertThat(run("edit", "x", "-title=" + value).input().all("title")).containsExactly(value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-", "-5", "-draft", "list", ""})
  void aSeparateValueCanStartWithADash(String value) {
    assertThat(run("edit", "x", "-title", value).input().all("title")).containsExactly(value);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-file -sequential",
        "-file --http=:1",
        "-file verify",
        "-file domains",
        "-file --"
      })
  void aKnownFlagOrCommandIsNotTakenAsAValue(String words) {
    assertThat(invalid(words.split(" ")).errors()).containsExactly("-file requires a value");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-", "-5", "", "help"})
  void aDashANegativeNumberOrACommandNameCanBeAnArgument(String argument) {
    assertThat(run("get", argument).input().arguments()).containsExactly(argument);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-seq", "-hv", "-HTTP=:1", "---http=:1", "-=x", "version -sequential"})
  void flagsAreNeverAbbreviatedOrClustered(String words) {
    assertThat(invalid(words.split(" ")).errors())
        .singleElement()
        .asString()
        .startsWith("unknown flag -");
  }

  @Test
  void theServerHelpListsSettingsUnderTheirGroups() {
    assertThat(show("help", "serve", "-all"))
        .containsSubsequence(
            "\nListening:", "\n  -http ", "\nHTTPS:", "\n  -acme ", "\nCluster:", "\n  -store ")
        .doesNotContain("\nCommands:");
  }

  @Test
  void anArgumentStartingWithAnAtSignIsNotExpanded() {
    assertThat(run("get", "@me").input().at(0)).isEqualTo("@me");
  }

  @Test
  void allErrorsAreCollectedAndValidFlagsAreKept() {
    CommandLineParser.Invalid invalid = invalid("-bogus", "--worse=1", "-http", ":1", "-file");
    assertThat(invalid.errors())
        .containsExactlyInAnyOrder(
            "unknown flag -bogus", "unknown flag --worse", "-file requires a value");
    assertThat(invalid.flags()).containsExactly(Map.entry(Setting.HTTP, ":1"));
  }

  @Test
  void anUnknownCommandIsAnError() {
    for (String words : List.of("sevre", "help sevre")) {
      CommandLineParser.Invalid invalid = invalid(words.split(" "));
      assertThat(invalid.errors())
          .containsExactly("unknown command \"sevre\"; did you mean \"goto serve\"?");
      assertThat(invalid.topic()).isEmpty();
    }
    assertThat(invalid("nonsense").errors()).containsExactly("unknown command \"nonsense\"");
  }

  @Test
  void commandAliasesAreEquivalent() {
    assertThat(run("ls").command()).isInstanceOf(ListCommand.class);
    assertThat(run("keys").command()).isInstanceOf(ApiKeysCommand.class);

    assertThat(run("delete", "x").command()).isInstanceOf(RemoveCommand.class);
    assertThat(run("ls", "-search", "x").input().all("search")).containsExactly("x");
  }

  /**
   * The argument after an unknown command or flag may be its value, so that argument is not
   * reported as a second error.
   */
  @Test
  void onlyTheInvalidArgumentIsReportedAndNotTheOnesAfterIt() {
    assertThat(invalid("ad", "https://example.com", "-title", "x").errors())
        .containsExactly("unknown command \"ad\"; did you mean \"goto add\"?");
    assertThat(invalid("add", "-t", "foo", "https://example.com").errors())
        .containsExactly("unknown flag -t; did you mean -title?");
    assertThat(invalid("-port", "3001").errors())
        .containsExactly("unknown flag -port; did you mean -http?");
    assertThat(invalid("import", "-form=csv").errors())
        .containsExactly("unknown flag -form; did you mean -from?");
  }

  @Test
  void helpAndVersionSuggestOnlyFlagsThatTheyAccept() {
    for (String words : List.of("help edit -file x", "version -file x")) {
      assertThat(invalid(words.split(" ")).errors()).containsExactly("unknown flag -file");
    }
    assertThat(invalid("help", "edit", "-al").errors())
        .containsExactly("unknown flag -al; did you mean -all?");
  }

  @Test
  void anErrorNamesTheCommandWhoseHelpExplainsIt() {
    assertThat(invalid("add", "-t").topic()).isEqualTo("add");
    assertThat(invalid("ls", "x").topic()).isEqualTo("list");
    assertThat(invalid("-bogus").topic()).isEqualTo("serve");
  }

  @Test
  void tooFewOrTooManyArgumentsAreAnError() {
    assertThat(invalid("get").errors()).containsExactly("\"goto get\" requires LINK");
    assertThat(invalid("get", "a", "b").errors()).containsExactly("unexpected argument \"b\"");
    assertThat(invalid("serve", "x").errors()).containsExactly("unexpected argument \"x\"");
    assertThat(invalid("verify", "x", "y").errors()).containsExactly("unexpected argument \"y\"");
  }

  @Test
  void aRepeatedArgumentIsStillRequiredOnce() {
    assertThat(invalid("apply").errors()).containsExactly("\"goto apply\" requires FILE...");
    assertThat(invalid("apply", "a", "b", "c", "-http", ":1").errors())
        .singleElement()
        .asString()
        .startsWith("-http does not apply");
  }

  @Test
  void anInapplicableFlagIsAnErrorInAnyPosition() {
    for (String words : List.of("-http :1 verify", "verify -http :1", "import -http :1 f")) {
      assertThat(invalid(words.split(" ")).errors())
          .singleElement()
          .asString()
          .startsWith("-http does not apply to \"goto ");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"help", "-h", "-help", "--help"})
  void theHelpNamesEveryCommandOnOneScreen(String word) {
    List<String> help = show(word).lines().toList();
    assertThat(help).hasSizeBetween(24, 50).allMatch(line -> line.length() <= 80);
    for (Command command : Main.COMMANDS) {
      assertThat(help)
          .as(command.name())
          .filteredOn(line -> line.startsWith("  " + command.name() + " "))
          .hasSize(1);
    }
  }

  @Test
  void theHelpOfACommandNamesItsOwnFlagsAndNoOthers() {
    for (Command command : Main.COMMANDS) {
      String help = show("help", command.name(), "-all");
      assertThat(help.lines()).as(command.name()).allMatch(line -> line.length() <= 80);
      for (CommandOption option : command.options()) {
        assertThat(help).as(command.name()).contains("\n  -" + option.name());
      }
      for (Setting setting : Setting.values()) {
        if (setting.appliesTo(command.info().use()) && !setting.isSecret()) {
          assertThat(help).as(command.name()).contains("\n  -" + setting.key());
        }
      }
    }
    assertThat(show("help", "prepare")).contains("prepare", "Creates the caches");
    assertThat(show("help", "verify")).contains("-file").doesNotContain("-http");
    assertThat(show("verify", "--help")).isEqualTo(show("help", "verify"));
    assertThat(show("help", "ls")).isEqualTo(show("help", "list")).contains("used-up", "title");
  }

  @Test
  void theHelpOfEveryRemoteCommandQuotesWholeSentencesOnly() {
    String server = RemoteCommand.SERVER_HELP + " " + RemoteCommand.EXIT_CODES;
    String first = RemoteCommand.SERVER_HELP;
    for (Command command : Main.COMMANDS) {
      String help = show("help", command.name()).replaceAll("\\s+", " ");
      // "goto compare" is skipped, because its help describes its own exit codes instead of the
      // shared ones.
      if (help.contains(first) && !command.name().equals("compare")) {
        assertThat(help).as(command.name()).contains(server);
      }
    }
    assertThat(show("help", "tags").replaceAll("\\s+", " ")).contains(server);
    assertThat(show("help", "jobs").replaceAll("\\s+", " ")).contains(server);
  }

  /**
   * Flags that take a secret are always refused, because other users of the machine can read the
   * command line.
   */
  @Test
  void theHelpShowsNoFlagThatIsAlwaysRefused() {
    for (Command command : Main.COMMANDS) {
      assertThat(show("help", command.name(), "-all"))
          .doesNotContain("  -secret", "  -admin-secret", "  -import-key");
    }
    assertThat(show("help", "list")).contains("  GOTO_SECRET_FILE ");
  }

  @Test
  void helpIsShownDespiteOtherErrors() {
    assertThat(show("-bogus", "-help")).contains("Usage: goto ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-version", "--version", "-v", "version"})
  void theVersionIsOneLine(String word) {
    assertThat(show(word)).startsWith("goto ").doesNotContain("\n");
  }

  private static CommandLineParser.Parsed parse(String... words) {
    return CommandLineParser.parse(Main.COMMANDS, words);
  }

  private static CommandLineParser.Run run(String... words) {
    CommandLineParser.Parsed parsed = parse(words);
    assertThat(parsed).isInstanceOf(CommandLineParser.Run.class);
    return (CommandLineParser.Run) parsed;
  }

  private static CommandLineParser.Invalid invalid(String... words) {
    CommandLineParser.Parsed parsed = parse(words);
    assertThat(parsed).isInstanceOf(CommandLineParser.Invalid.class);
    return (CommandLineParser.Invalid) parsed;
  }

  private static String show(String... words) {
    CommandLineParser.Parsed parsed = parse(words);
    assertThat(parsed).isInstanceOf(CommandLineParser.Show.class);
    return ((CommandLineParser.Show) parsed).text();
  }
}

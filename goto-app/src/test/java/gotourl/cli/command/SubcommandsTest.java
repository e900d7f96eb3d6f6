package gotourl.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.config.Setting;
import gotourl.console.CommandException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SubcommandsTest {

  private static final CommandOption FORCE = CommandOption.flag("force", "do not ask");

  private final Subcommands<String> table =
      new Subcommands<String>("notes", List.of(FORCE))
          .add("[list]: lists notes.", "listing")
          .add("show|get ID [PAGE]: prints a note.", "showing")
          .paragraph("The rest needs a key.")
          .add("rm ID: deletes a note.", "removing")
          .accepting(List.of(FORCE))
          .shownAs("rm ID [-force]");

  @Test
  void helpListsTheRowsBeforeTheCommandsOwnText() {
    CommandInfo info =
        table.addTo(CommandInfo.of("notes [ID]", Setting.Use.CLIENT, "Notes.", "Last."));

    assertThat(info.arguments()).containsExactly("[list|show|rm]", "[ID]");
    assertThat(info.details())
        .containsExactly(
            "list (default): lists notes.",
            "show ID [PAGE] (or get ID [PAGE]): prints a note.",
            "The rest needs a key.",
            "rm ID [-force]: deletes a note.",
            "Last.");
  }

  @Test
  void selectsByNameAliasOrDefault() throws CommandException {
    assertThat(table.select(input())).isEqualTo("listing");
    assertThat(table.select(input("show", "1"))).isEqualTo("showing");
    assertThat(table.select(input("get", "1", "2"))).isEqualTo("showing");
    assertThat(table.select(forced("rm", "1"))).isEqualTo("removing");
  }

  @Test
  void explainsEachKindOfMistake() {
    assertThatThrownBy(() -> table.select(input("add")))
        .hasMessage("\"goto notes\" expects list, show or rm, not \"add\"");
    assertThatThrownBy(() -> table.select(input("get")))
        .hasMessage("wrong number of arguments; use \"goto notes get ID\"");
    assertThatThrownBy(() -> table.select(forced("show", "1", "2")))
        .hasMessage("-force does not apply to \"goto notes show ID PAGE\"");
  }

  @Test
  void aTableWithItsOwnUsageErrorTreatsEmptyArgumentsAsMissing() throws CommandException {
    table.withUsageError(input -> "not " + input.first());

    assertThat(table.select(input("list", ""))).isEqualTo("listing");
    assertThatThrownBy(() -> table.select(input("rm", ""))).hasMessage("not rm");
    assertThatThrownBy(() -> table.select(input("show", "", "2"))).hasMessage("not show");
  }

  private static CommandInput input(String... arguments) {
    return new CommandInput(List.of(arguments), Map.of());
  }

  private static CommandInput forced(String... arguments) {
    return new CommandInput(List.of(arguments), Map.of("force", List.of("true")));
  }
}

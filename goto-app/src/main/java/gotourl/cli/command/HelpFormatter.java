package gotourl.cli.command;

import gotourl.config.Setting;
import gotourl.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Formats the general help, which fits on one screen, and the help for each command. */
final class HelpFormatter {

  private static final int WIDTH = 80;
  private static final int SUMMARY_COLUMN = 16;
  private static final int DESCRIPTION_COLUMN = 26;

  /** The headings of the general help, with the names of their commands. */
  private static final List<Map.Entry<String, String>> SECTIONS =
      List.of(
          Map.entry(
              "Links",
              "add get list stats reset-clicks edit replace apply dismiss rm history restore qr tags utm shares login logout"),
          Map.entry("Server", "serve signin users secrets domains webhooks audit jobs cluster"),
          Map.entry("Data", "import compare export backup verify purge dump"),
          Map.entry("Other", "completion"));

  /**
   * Matches the part of a list of choices that fits on the first line, if the list is too long for
   * any line.
   */
  private static final Pattern LONG_CHOICE =
      Pattern.compile("(?=\\[\\S{" + WIDTH + "})(\\S{1,60}\\|)");

  /** The command that the launch script implements. */
  static final String PREPARE = "prepare";

  private final List<String> lines = new ArrayList<>();

  private HelpFormatter() {}

  static String program(List<Command> commands) {
    HelpFormatter help = new HelpFormatter();
    help.lines.add("Usage: goto [COMMAND] [OPTION...]");
    help.lines.add("Goto is a link shortener. Example: goto add https://example.org/ -code docs");
    for (Map.Entry<String, String> section : SECTIONS) {
      help.heading(section.getKey());
      for (String name : section.getValue().split(" ", -1)) {
        commands.stream()
            .filter(command -> command.name().equals(name))
            .forEach(command -> help.entry(name, command.info().summary(), SUMMARY_COLUMN));
      }
    }
    help.entry(PREPARE, "Creates the caches that make Goto start faster.", SUMMARY_COLUMN);
    help.entry(
        CommandLineParser.HELP,
        "Shows help for a command, as in \"goto help add\".",
        SUMMARY_COLUMN);
    help.entry(CommandLineParser.VERSION, "Prints the version.", SUMMARY_COLUMN);
    help.paragraph("Options take one dash or two. The manual is in docs/README.md.");
    return String.join(System.lineSeparator(), help.lines);
  }

  /** Formats the help of a command, with either its common options or all of them. */
  static String command(Command command, boolean showsAll) {
    HelpFormatter help = new HelpFormatter();
    CommandInfo info = command.fullInfo();
    String synopsis = (info.name() + " " + String.join(" ", info.arguments())).strip();
    help.wrap("Usage: goto " + LONG_CHOICE.matcher(synopsis).replaceAll("$1 ") + " [OPTION...]", 0);
    help.paragraph(info.summary());
    if (info.names().size() > 1) {
      help.wrap("Aliases: " + String.join(", ", info.names().subList(1, info.names().size())), 0);
    }
    help.heading("Example");
    help.wrap("goto " + HelpTopics.example(command), 2);
    Predicate<String> isShown = flag -> showsAll || HelpTopics.isCommon(command, flag);
    long hidden = command.flags().stream().filter(flag -> !isShown.test(flag.name())).count();
    help.heading(hidden == 0 ? "Options" : "Common options");
    help.options(
        command.options().stream().filter(option -> isShown.test(option.name())).toList(),
        info.settings().stream().filter(setting -> isShown.test(setting.key())).toList(),
        // Only the server has enough settings to need a heading for each group.
        showsAll && info.use() == Setting.Use.SERVE);
    info.details().forEach(help::paragraph);
    if (hidden > 0) {
      help.paragraph(
          "Run \"goto help %s -all\" for %s."
              .formatted(info.name(), Plural.of(hidden, "more option")));
    }
    return String.join(System.lineSeparator(), help.lines);
  }

  private void options(List<CommandOption> options, List<Setting> settings, boolean isGrouped) {
    options.forEach(option -> option(option, ""));
    List<Setting> flags = settings.stream().filter(each -> !each.isSecret()).toList();
    if (!isGrouped) {
      flags.forEach(this::setting);
    }
    entry("-h, -help", "print this help", DESCRIPTION_COLUMN);
    for (Setting.Group group : Setting.Group.values()) {
      List<Setting> members = flags.stream().filter(each -> each.group() == group).toList();
      if (isGrouped && !members.isEmpty()) {
        heading(group.title());
        members.forEach(this::setting);
      }
    }
    secrets(settings.stream().filter(Setting::isSecret).toList());
  }

  private void setting(Setting setting) {
    boolean hasDefault = setting.hasNotableDefault();
    option(
        CommandOption.of(setting), hasDefault ? " (default: " + setting.defaultValue() + ")" : "");
  }

  private void option(CommandOption option, String suffix) {
    String synopsis = ("-" + option.name() + " " + option.label()).strip();
    entry(synopsis, option.description() + suffix, DESCRIPTION_COLUMN);
  }

  /**
   * Lists each secret setting under its {@code _FILE} environment variable, because a file is the
   * safest way to provide a secret.
   */
  private void secrets(List<Setting> secrets) {
    if (!secrets.isEmpty()) {
      heading("Environment variables");
    }
    for (Setting secret : secrets) {
      entry(secret.fileEnvironmentName(), secret.description(), DESCRIPTION_COLUMN);
    }
  }

  private void heading(String title) {
    paragraph(title + ":");
  }

  private void paragraph(String text) {
    lines.add("");
    wrap(text, 0);
  }

  /**
   * Adds a name and its description. The description goes beside the name, or on the next line if
   * the name is too long.
   */
  private void entry(String name, String description, int at) {
    int first = lines.size();
    wrap(description, at);
    String start = "  " + name;
    if (start.length() + 2 > at) {
      lines.add(first, start);
    } else {
      lines.set(first, start + lines.get(first).substring(start.length()));
    }
  }

  private void wrap(String text, int indent) {
    StringBuilder line = new StringBuilder(" ".repeat(indent));
    for (String word : text.split(" ", -1)) {
      boolean isFirst = line.length() == indent;
      if (!isFirst && line.length() + 1 + word.length() > WIDTH) {
        lines.add(line.toString());
        line.setLength(0);
        line.append(" ".repeat(indent));
        isFirst = true;
      }
      line.append(isFirst ? "" : " ").append(word);
    }
    lines.add(line.toString());
  }
}

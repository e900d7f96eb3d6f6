package gotourl.docs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the calls of {@code goto} in the shell blocks of a Markdown page, without a shell. */
final class ShellExamples {

  /** A call, in which a shell variable such as {@code $dir} stays literal text. */
  record Call(Map<String, String> environment, List<String> arguments) {}

  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(\\S*)\n(.*?)^ *```");
  private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"");
  private static final String WORD = "(?:" + QUOTED.pattern() + "|[^\\s'\"|&;()<>])+";

  /** Matches a comment, a redirection, the end of a command, or a word. */
  private static final Pattern TOKEN =
      Pattern.compile("#.*|\\d?[<>]+&? *" + WORD + "|(?<end>[|&;()\n])|(?<word>" + WORD + ")");

  /** The words that can precede a program, or precede the variables that are set for it. */
  private static final Set<String> KEYWORDS =
      Set.of("if", "then", "else", "while", "until", "do", "!", "exec", "env", "export", "sudo");

  private ShellExamples() {}

  static List<Call> calls(String page) {
    List<Call> calls = new ArrayList<>();
    for (MatchResult block : BLOCK.matcher(page.replace("\\\n", "")).results().toList()) {
      Map<String, String> exported = new HashMap<>();
      for (List<String> words : commands(script(block.group(1), block.group(2)))) {
        Map<String, String> environment =
            words.indexOf("export") == 0 ? exported : new HashMap<>(exported);
        while (!words.isEmpty()
            && (KEYWORDS.contains(words.getFirst()) || words.getFirst().matches("\\w+=.*"))) {
          String[] assignment = words.removeFirst().split("=", 2);
          if (assignment.length == 2) {
            environment.put(assignment[0], assignment[1]);
          }
        }
        arguments(words).ifPresent(arguments -> calls.add(new Call(environment, arguments)));
      }
    }
    return calls;
  }

  private static String script(String language, String block) {
    return switch (language) {
      case "", "sh", "bash" -> block;
      case "console" -> block.replaceAll("(?m)^(?: *\\$ (.*)|.*)", "$1");
      default -> "";
    };
  }

  /** Splits a script into simple commands, and those into unquoted words. */
  private static List<List<String>> commands(String script) {
    List<List<String>> commands = new ArrayList<>();
    commands.add(new ArrayList<>());
    for (MatchResult token : TOKEN.matcher(script).results().toList()) {
      String word = token.group("word");
      if (word != null) {
        commands.getLast().add(QUOTED.matcher(word).replaceAll(ShellExamples::unquote));
      } else if (token.group("end") != null) {
        commands.add(new ArrayList<>());
      }
    }
    return commands;
  }

  private static String unquote(MatchResult quoted) {
    return Matcher.quoteReplacement(quoted.group().substring(1, quoted.group().length() - 1));
  }

  /** Returns the arguments that a command passes to Goto, or nothing if it runs another program. */
  private static Optional<List<String>> arguments(List<String> words) {
    for (int i = 0; i < words.size(); i++) {
      if (words.get(i).matches("(.*/)?goto(:\\S+)?") && runsNextWord(words.subList(0, i))) {
        return Optional.of(words.subList(i + 1, words.size()));
      }
    }
    return Optional.empty();
  }

  /** Distinguishes the program and its image from a user, unit or directory named "goto". */
  private static boolean runsNextWord(List<String> before) {
    String prefix = String.join(" ", before);
    return prefix.isEmpty()
        || prefix.matches("-u \\S+") // The options of sudo.
        || prefix.matches("(runuser|kubectl) .* --")
        || prefix.matches("docker (compose )?exec (-\\S+ )*\\w\\S*")
        || prefix.matches("docker (compose )?run(?!.* --entrypoint).*(?<! --name| -v)");
  }
}

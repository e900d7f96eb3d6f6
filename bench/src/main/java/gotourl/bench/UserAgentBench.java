package gotourl.bench;

import gotourl.visitor.UserAgent;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Measures how accurately and how fast user agents are classified. The argument is the output of
 * {@code packaging/user-agent-corpora}. Mistakes in the "dev" half go to standard error.
 */
public final class UserAgentBench {

  private static final int ROUNDS = 15;

  /** Our names for the apps of Matomo's fixtures. */
  private static final Map<String, String> APPS =
      Map.ofEntries(
          Map.entry("Baidu Box App", "baidu"),
          Map.entry("Baidu Box App Lite", "baidu"),
          Map.entry("Facebook", "facebook"),
          Map.entry("Facebook Lite", "facebook"),
          Map.entry("Facebook Messenger", "messenger"),
          Map.entry("Facebook Messenger Lite", "messenger"),
          Map.entry("Google Search App", "google"),
          Map.entry("Instagram", "instagram"),
          Map.entry("KakaoTalk", "kakaotalk"),
          Map.entry("Line", "line"),
          Map.entry("LinkedIn", "linkedin"),
          Map.entry("Microsoft Bing", "bing"),
          Map.entry("Naver", "naver"),
          Map.entry("Pinterest", "pinterest"),
          Map.entry("QQ", "qq"),
          Map.entry("Snapchat", "snapchat"),
          Map.entry("Telegram", "telegram"),
          Map.entry("Threads", "threads"),
          Map.entry("TikTok", "tiktok"),
          Map.entry("TikTok Lite", "tiktok"),
          Map.entry("Twitter", "x"),
          Map.entry("WeChat", "wechat"),
          Map.entry("WhatsApp", "whatsapp"));

  private record Row(
      String corpus, boolean isBot, String half, double weight, String name, String text) {

    static Row parse(String line) {
      String[] cell = line.split("\t", 6);
      return new Row(
          cell[0], cell[1].equals("bot"), cell[2], Double.parseDouble(cell[3]), cell[4], cell[5]);
    }

    boolean isCountedAsBot() {
      return UserAgent.of(text).isBot();
    }

    boolean isInAppBrowser() {
      return corpus.equals("matomo-apps") && !name.isEmpty() && text.contains("Mozilla/");
    }

    boolean isNamedCorrectly() {
      return UserAgent.of(text).browser().equals(APPS.get(name));
    }
  }

  private UserAgentBench() {}

  /** Prints a Markdown table and the time per user agent. */
  public static void main(String[] args) throws IOException {
    List<Row> rows = Files.readAllLines(Path.of(args[0])).stream().map(Row::parse).toList();
    System.out.println("| Figure | User agents | All | Dev half | Test half |");
    System.out.println("|---|--:|--:|--:|--:|");
    for (String corpus : rows.stream().map(Row::corpus).distinct().toList()) {
      List<Row> part = filter(rows, row -> row.corpus().equals(corpus));
      print(corpus + ": counted as bots", part, Row::isCountedAsBot);
    }
    List<Row> longTail = filter(rows, row -> !row.isBot() && row.corpus().startsWith("matomo"));
    print("matomo-browsers and matomo-apps: counted as bots", longTail, Row::isCountedAsBot);
    List<Row> inApp = filter(rows, Row::isInAppBrowser);
    List<Row> listed = filter(inApp, row -> APPS.containsKey(row.name()));
    print("In-app browsers of the listed apps: named", listed, Row::isNamedCorrectly);
    print("In-app browsers of all apps: named", inApp, Row::isNamedCorrectly);
    print("In-app browsers of all apps: counted as bots", inApp, Row::isCountedAsBot);
    printTime(filter(rows, row -> row.corpus().equals("traffic")));

    for (Row row : filter(rows, row -> row.half().equals("dev"))) {
      if (row.isBot() != row.isCountedAsBot()) {
        System.err.println(row.corpus() + "\t" + row.text());
      } else if (listed.contains(row) && !row.isNamedCorrectly()) {
        System.err.println(row.name() + "\t" + row.text());
      }
    }
  }

  private static List<Row> filter(List<Row> rows, Predicate<Row> test) {
    return rows.stream().filter(test).toList();
  }

  private static void print(String figure, List<Row> rows, Predicate<Row> test) {
    System.out.printf(
        Locale.ROOT,
        "| %s | %,d | %.2f %% | %.2f %% | %.2f %% |%n",
        figure,
        rows.size(),
        percent(rows, test),
        percent(filter(rows, row -> row.half().equals("dev")), test),
        percent(filter(rows, row -> row.half().equals("test")), test));
  }

  private static double percent(List<Row> rows, Predicate<Row> test) {
    return 100 * weight(filter(rows, test)) / weight(rows);
  }

  private static double weight(List<Row> rows) {
    return rows.stream().mapToDouble(Row::weight).sum();
  }

  /** Times real browsers, which are the slowest case because they pass every rule. */
  private static void printTime(List<Row> rows) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    int repeats = 20;
    double[] micros = new double[ROUNDS];
    long checksum = 0;
    for (int round = 0; round < ROUNDS; round++) {
      long start = threads.getCurrentThreadCpuTime();
      for (int i = 0; i < repeats; i++) {
        for (Row row : rows) {
          checksum += UserAgent.of(row.text()).hashCode();
        }
      }
      micros[round] = (threads.getCurrentThreadCpuTime() - start) / 1e3 / repeats / rows.size();
    }
    Arrays.sort(micros);
    System.out.printf(
        Locale.ROOT,
        "%nCPU time per uncached user agent: %.1f microseconds (median; checksum %x)%n",
        micros[ROUNDS / 2],
        checksum);
  }
}

package gotourl.store.cassandra.list;

import gotourl.crypto.Sha256;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter.WithImportedVisits;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.code.Accents;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.url.HostSet;
import gotourl.link.url.TargetHost;
import gotourl.owner.Owner;
import gotourl.store.cassandra.table.NumberedTagSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds labels, the short strings by which links are indexed ({@link LinkDirectory}) and counted
 * ({@code LinkCounters}).
 */
public final class Labels {

  /** The label that counts all links. */
  public static final String ALL = "all";

  static final String ARCHIVED = "archived";

  private static final String TAG = "tag:";
  private static final String DOMAIN = "domain:";
  private static final String CONFIRMED = "is:";

  /** The length of the indexed code prefix that is used when a search has 2 or 3 characters. */
  private static final int SHORT_PREFIX = 2;

  static final int LONG_PREFIX = 4;

  /** The lengths of the indexed beginnings of a word, in code points. */
  private static final int SHORT_WORD = 3;

  private static final int LONG_WORD = 6;

  /** The limit on word labels for a title or note, which is enough for at least 24 words. */
  private static final int MAX_TEXT_LABELS = 48;

  private static final int MAX_PATH_LABELS = 24;
  private static final int MAX_UTM_LABELS = 32;

  private static final int MAX_CODE_LABELS = 16;

  /** The label of a link with an invalid host, which matches every filter by host. */
  private static final String INVALID_HOST = "host:invalid";

  private static final Pattern PLAIN_CODE =
      Pattern.compile("[0-9A-Za-z]{1," + CodeGenerator.MAX_LENGTH + "}");

  private Labels() {}

  public static String tag(int number) {
    return TAG + number;
  }

  /** Returns the tag number in a label, or empty if it is another kind of label. */
  public static OptionalInt tagOf(String label) {
    if (label.startsWith(LinkCategory.PREFIX)) {
      int tag = LinkCategory.parse(label).tag();
      return tag == LinkCategory.ANY_TAG ? OptionalInt.empty() : OptionalInt.of(tag);
    }
    return label.startsWith(TAG)
        ? OptionalInt.of(Integer.parseInt(label.substring(TAG.length())))
        : OptionalInt.empty();
  }

  static String domain(int number) {
    return DOMAIN + number;
  }

  /** Returns the label of the links that are marked private in a tag, a domain or {@link #ALL}. */
  static String privateIn(String label) {
    return "private:" + label;
  }

  /** Returns the label of the shareable links in a tag, a domain or {@link #ALL}. */
  static String shareableIn(String label) {
    return "s:" + label;
  }

  static String author(int number) {
    return "author:" + number;
  }

  /** Returns the label of all external IDs that have the same first part as this one. */
  static String externalId(String id) {
    return "id:" + Long.toHexString(Sha256.prefixOf(ExternalId.firstPart(id)));
  }

  static String owner(Owner owner) {
    return "owner:" + owner.text();
  }

  /** Returns the label of the links that have at least this many imported visits. */
  static String imported(long threshold) {
    return "imported:" + threshold;
  }

  public static String crawlable(int domain) {
    return "crawlable:" + domain;
  }

  /** Returns a label that every link in this state has. Other links may have it too. */
  static String state(LinkState state) {
    return "state:" + state.label();
  }

  /** Returns the label for a code prefix, or an empty string if the prefix is too short. */
  static String prefix(String code) {
    int length = code.length() < LONG_PREFIX ? SHORT_PREFIX : LONG_PREFIX;
    return code.length() < length ? "" : prefix(code, length);
  }

  /** Builds a prefix label, folding case per character as {@link String#regionMatches} does. */
  private static String prefix(String code, int length) {
    StringBuilder label = new StringBuilder("code:");
    for (int i = 0; i < length; i++) {
      label.append(Character.toLowerCase(Character.toUpperCase(code.charAt(i))));
    }
    return label.toString();
  }

  /**
   * Returns a label that every link with this word has. See {@link #findsLongerWords}.
   *
   * @param word a result of {@link SearchWords}
   */
  static String word(String word) {
    return word(word, length(word) < LONG_WORD ? SHORT_WORD : LONG_WORD);
  }

  private static String word(String word, int most) {
    return "w:" + word.substring(0, word.offsetByCodePoints(0, Math.min(most, length(word))));
  }

  private static int length(String word) {
    return word.codePointCount(0, word.length());
  }

  /** Returns whether every link with a word that starts with this one has its label too. */
  static boolean findsLongerWords(String word) {
    return length(word) >= SHORT_WORD || SearchWords.isSingleCharacter(word);
  }

  /** Returns whether a code has the form of a generated one. Such a code has no word labels. */
  static boolean isPlainCode(String code) {
    return PLAIN_CODE.matcher(code).matches();
  }

  /**
   * Returns sets of labels. Every link with a target on this host or its subdomains has a label
   * from each set. There are none for a name without a dot, which may be a top-level domain.
   */
  static List<Set<String>> host(String name) {
    return name.contains(".")
        ? SearchWords.ofHost(name).stream().map(word -> Set.of(word(word), INVALID_HOST)).toList()
        : List.of();
  }

  /** Returns the labels of a link's tags and domain, even if that is the default one. */
  public static Set<String> groups(Link link) {
    Set<String> labels = new HashSet<>(Set.of(domain(link.key().domain())));
    NumberedTagSet.numbers(link.metadata().tags()).forEach(tag -> labels.add(tag(tag)));
    return labels;
  }

  static Set<String> of(Link link) {
    Set<String> labels = new HashSet<>();
    LinkKey key = link.key();
    if (key.domain() != DomainKey.DEFAULT_NUMBER) {
      labels.add(domain(key.domain()));
    }
    for (int tag : NumberedTagSet.numbers(link.metadata().tags())) {
      labels.add(tag(tag));
    }
    var groups = Stream.concat(Set.copyOf(labels).stream(), Stream.of(ALL, domain(key.domain())));
    if (link.settings().isPrivate()) {
      groups.map(Labels::privateIn).forEach(labels::add);
    } else if (!link.settings().trashed()) {
      groups.map(Labels::shareableIn).forEach(labels::add);
    }
    if (link.author() != LinkContent.NO_AUTHOR) {
      labels.add(author(link.author()));
    }
    if (!link.metadata().owner().isNone()) {
      labels.add(owner(link.metadata().owner()));
    }
    for (int length : new int[] {SHORT_PREFIX, LONG_PREFIX}) {
      if (key.code().length() >= length) {
        labels.add(prefix(key.code(), length));
      }
    }
    if (!isPlainCode(key.code())) {
      addWords(labels, SearchWords.ofText(key.code()), MAX_CODE_LABELS);
    }
    for (LinkKey other : link.otherKeys()) {
      addWords(labels, SearchWords.ofText(other.code()), MAX_CODE_LABELS);
    }
    addWords(labels, SearchWords.ofText(link.metadata().title()), MAX_TEXT_LABELS);
    addWords(labels, SearchWords.ofText(link.metadata().note()), MAX_TEXT_LABELS);
    String externalId = link.metadata().externalId();
    if (!externalId.isEmpty()) {
      labels.add(externalId(externalId));
      addWords(labels, SearchWords.ofText(externalId), MAX_CODE_LABELS);
    }
    addUrl(labels, link.target());
    link.settings().template().ifPresent(template -> addUrl(labels, template.text()));
    link.content().urls().forEach(url -> addHost(labels, url.text()));
    WithImportedVisits.THRESHOLDS.stream()
        .filter(threshold -> threshold <= link.metadata().importedVisits())
        .forEach(threshold -> labels.add(imported(threshold)));
    addStates(labels, link.settings());
    if (link.metadata().archived()) {
      labels.add(ARCHIVED);
    }
    if (link.settings().crawlable()) {
      labels.add(crawlable(key.domain()));
    }
    return labels;
  }

  /**
   * Returns the labels which confirm that a link is trashed or archived. Unlike all others, they
   * can be missing from an entry, but are never left over.
   */
  static Set<String> confirmations(Link link) {
    Set<String> labels = new HashSet<>();
    if (link.settings().trashed()) {
      labels.add(CONFIRMED + state(LinkState.BINNED));
    }
    if (link.metadata().archived()) {
      labels.add(CONFIRMED + ARCHIVED);
    }
    return labels;
  }

  static boolean isConfirmation(String label) {
    return label.startsWith(CONFIRMED);
  }

  /** Returns a label together with its {@linkplain #confirmations confirmation}. */
  static Set<String> confirmed(String label) {
    return Set.of(label, CONFIRMED + label);
  }

  private static void addUrl(Set<String> labels, String url) {
    addWords(labels, SearchWords.ofPath(url), MAX_PATH_LABELS);
    addWords(labels, SearchWords.ofUtmValues(url), MAX_UTM_LABELS);
  }

  /** Adds each word without its accents. */
  private static void addWords(Set<String> labels, List<String> words, int limit) {
    words(words.stream().map(Accents::fold).toList()).limit(limit).forEach(labels::add);
  }

  private static Stream<String> words(List<String> words) {
    return words.stream()
        .flatMap(word -> Stream.of(word(word, SHORT_WORD), word(word, LONG_WORD)))
        .distinct();
  }

  private static void addHost(Set<String> labels, String target) {
    switch (HostSet.hostOf(target).orElse(null)) {
      case TargetHost.Valid(TargetHost host) ->
          words(SearchWords.ofHost(host.name())).forEach(labels::add);
      case TargetHost.Invalid _ -> labels.add(INVALID_HOST);
      case null -> {}
    }
  }

  /** Adds a label for every state other than active that these settings can lead to. */
  private static void addStates(Set<String> labels, LinkSettings settings) {
    if (settings.trashed()) {
      labels.add(state(LinkState.BINNED));
    }
    if (!settings.enabled()) {
      labels.add(state(LinkState.DISABLED));
    }
    if (!settings.isCurrentCode()) {
      labels.add(state(LinkState.MOVED));
    }
    if (settings.validUntil().isPresent()) {
      labels.add(state(LinkState.EXPIRED));
    }
    if (settings.validSince().isPresent()) {
      labels.add(state(LinkState.SCHEDULED));
    }
    if (settings.hasVisitLimit()) {
      labels.add(state(LinkState.USED_UP));
    }
  }

  /** Returns the labels under which a link is counted. Tag counts exclude links in the trash. */
  public static Set<String> counted(Link link, boolean withCategories) {
    Set<String> labels = new HashSet<>();
    labels.add(ALL);
    if (withCategories) {
      LinkCategory.of(link).map(LinkCategory::label).forEach(labels::add);
    }
    if (!link.settings().trashed()) {
      for (int tag : NumberedTagSet.numbers(link.metadata().tags())) {
        labels.add(tag(tag));
      }
    }
    if (link.settings().crawlable()) {
      labels.add(crawlable(link.key().domain()));
    }
    return labels;
  }

  /** Returns the change in each count when one set of labels replaces another. */
  public static Map<String, Integer> changes(Set<String> before, Set<String> after) {
    Map<String, Integer> changes = new HashMap<>();
    before.forEach(label -> changes.put(label, -1));
    after.forEach(label -> changes.merge(label, 1, Integer::sum));
    changes.values().removeIf(change -> change == 0);
    return changes;
  }
}

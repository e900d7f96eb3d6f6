package gotourl.store.cassandra.list;

import gotourl.link.Domains;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.SearchTerm;
import gotourl.link.TextFilter;
import gotourl.link.code.Accents;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.list.LinkDirectory.Entry;
import gotourl.store.cassandra.table.CassandraTags;
import gotourl.store.cassandra.table.LinkPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Translates a text search into labels and lookups, so that it works for any number of links. It
 * finds a link by its exact code or short URL, or if every term matches one of its tags or starts a
 * word of its title, note, code, host, path or UTM values (see {@link Labels#of}).
 */
public record IndexedSearch(
    LinkPartition links, SpellingIndex spellings, CassandraTags tags, Domains domains) {

  /** The number of words that are looked for in labels. The filter checks the remaining ones. */
  private static final int MAX_WORDS = 8;

  /** The limit on codes that are looked up, which is enough for one term in every domain. */
  private static final int MAX_LOOKUPS = Domains.MAX_DOMAINS + TextFilter.MAX_WORDS;

  /** A test for entries. Every entry that passes it has one of the labels. */
  record Requirement(Set<String> labels, Predicate<Entry> test) {}

  /**
   * How to find the links for a search.
   *
   * @param requirements what an entry must meet, or nothing if the search has no words
   * @param exact the links that a term names by their code, which need not meet the requirements
   */
  record Plan(List<Requirement> requirements, List<Entry> exact) {

    boolean isMetBy(Entry entry) {
      return requirements.stream().allMatch(requirement -> requirement.test.test(entry));
    }
  }

  private record Word(String text, SearchTerm term) {}

  /** Plans the search for the filter's texts. This method makes blocking queries. */
  Plan plan(LinkFilter filter) {
    Plan plan = planWords(filter);
    for (LinkFilter.Condition condition : filter.conditions()) {
      if (condition instanceof TextFilter text) {
        List<Entry> exact = new ArrayList<>(plan.exact);
        text.resolved().forEach((number, key) -> exact.add(new Entry(number, key, Set.of())));
        List<Requirement> requirements =
            plan.requirements.stream()
                .map(each -> text.urlStart().map(start -> or(each, start)).orElse(each))
                .toList();
        plan = new Plan(requirements, exact.stream().distinct().toList());
      }
    }
    return plan;
  }

  /** Also accepts the links whose short URL has this beginning, if they have a common label. */
  private static Requirement or(Requirement words, TextFilter.UrlStart start) {
    String prefix = Labels.prefix(start.code());
    String label =
        prefix.isEmpty() && start.domain() != DomainKey.DEFAULT_NUMBER
            ? Labels.domain(start.domain())
            : prefix;
    if (label.isEmpty()) {
      return words;
    }
    Set<String> labels = new HashSet<>(words.labels);
    labels.add(label);
    return new Requirement(
        labels, words.test.or(entry -> entry.hasAnyOf(Set.of(label)) && start.isOf(entry.key())));
  }

  private Plan planWords(LinkFilter filter) {
    List<SearchTerm> terms = new ArrayList<>();
    boolean coversOtherCodes = false;
    for (LinkFilter.Condition condition : filter.conditions()) {
      if (condition instanceof TextFilter text) {
        terms.addAll(text.alternatives().getFirst());
        coversOtherCodes |= text.coversOtherCodes();
      }
    }
    // A previous code can be in another domain than the link that the filter selects.
    List<Link> named = lookUp(terms, coversOtherCodes ? LinkFilter.ALL : filter);
    List<Link> successors =
        coversOtherCodes
            ? read(named.stream().flatMap(link -> link.successor().stream()).toList())
            : List.of();
    List<Entry> exact =
        Stream.concat(named.stream(), successors.stream())
            .map(link -> new Entry(link.number(), link.key(), Set.of()))
            .toList();
    if (terms.stream().anyMatch(term -> term.shortUrl().isPresent())) {
      // The words of a short URL say nothing about its link.
      return new Plan(List.of(new Requirement(Set.of(), _ -> false)), exact);
    }
    return new Plan(words(terms).stream().map(word -> requirement(word, exact)).toList(), exact);
  }

  /**
   * Returns the words to look for, longest first. A short word has no label until it is complete,
   * and the user may still be typing it. It therefore counts only if there is no other word.
   */
  private static List<Word> words(List<SearchTerm> terms) {
    List<Word> all =
        terms.stream()
            .flatMap(term -> SearchWords.ofTerm(term).stream().map(word -> new Word(word, term)))
            .toList();
    List<Word> prefixes =
        all.stream()
            .filter(word -> Labels.findsLongerWords(word.text))
            .limit(MAX_WORDS)
            .sorted(Comparator.comparingInt(word -> -word.text.length()))
            .toList();
    return prefixes.isEmpty() ? all.stream().limit(1).toList() : prefixes;
  }

  private Requirement requirement(Word word, List<Entry> exact) {
    Set<String> labels =
        new HashSet<>(List.of(Labels.word(word.text), Labels.word(Accents.fold(word.text))));
    tags.now()
        .all()
        .forEach((name, number) -> {
          if (word.term.isIn(name)) {
            labels.add(Labels.tag(number));
          }
        });
    String typed = word.term.code();
    String code = Accents.mayBeIn(typed) ? Accents.fold(typed) : typed;
    if (!Labels.isPlainCode(code) || Labels.prefix(code).isEmpty() || isGenerated(code, exact)) {
      return new Requirement(labels, entry -> entry.hasAnyOf(labels));
    }
    // A plain code has no word labels, because its prefix labels serve the same purpose.
    Set<String> withPrefix = new HashSet<>(labels);
    withPrefix.add(Labels.prefix(code));
    LinkFilter.WithPrefix prefix = new LinkFilter.WithPrefix(code);
    return new Requirement(
        withPrefix, entry -> entry.hasAnyOf(labels) || prefix.canBeMetBy(entry.key()));
  }

  /**
   * Returns whether this is the generated code of a link. Among billions of links, thousands share
   * its prefix label, and scanning them would delay the link that the user wants.
   */
  private boolean isGenerated(String code, List<Entry> exact) {
    return code.length() > Labels.LONG_PREFIX
        && exact.stream().anyMatch(entry -> entry.key().code().equals(code))
        && spellings.isGenerated(code);
  }

  /** Reads the links whose short URL or code, in any domain, is one of the terms. */
  private List<Link> lookUp(List<SearchTerm> terms, LinkFilter filter) {
    return read(
        Stream.concat(
                terms.stream().flatMap(term -> term.shortUrl().stream()).flatMap(this::inAnyCase),
                terms.stream().map(SearchTerm::code).flatMap(this::inAllDomains))
            .filter(filter::canPass)
            .distinct()
            .limit(MAX_LOOKUPS)
            .toList());
  }

  private List<Link> read(List<LinkKey> keys) {
    List<Link> found = new ArrayList<>();
    for (List<LinkKey> batch : LinkLists.batches(keys)) {
      for (var read : batch.stream().map(links::start).toList()) {
        Link link = links.await(read).link();
        if (link != null) {
          found.add(link);
        }
      }
    }
    return found;
  }

  private Stream<LinkKey> inAnyCase(LinkKey key) {
    return Stream.concat(Stream.of(key), spellings.otherSpellings(key).stream());
  }

  private Stream<LinkKey> inAllDomains(String code) {
    return domains.current().all().stream()
        .map(domain -> LinkKey.parse(domain.domain(), code))
        .flatMap(parsed ->
            parsed instanceof LinkKey.Valid(LinkKey key) ? Stream.of(key) : Stream.empty());
  }
}

package gotourl.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code goto apply} reads its files, and writes one with {@code -init}. */
class ApplyFileTest extends ApplyFixture {
  /** Has values in forms that the server does not store, and scalars that YAML could misread. */
  private static final String UNUSUAL =
      """
      - &first
        shortCode: 007
        longUrl: Example.ORG/ü b
        title: no
        note: "one\\r\\n two \\x85\\u2028\\x7f: #\\t\\n\\n"
        tags: [Zoo, GIT, 2027, true, zoo]
        validUntil: 2099-01-31T13:00:00.5+01:00
        maxVisits: 010
        redirectStatus: 308
        crawlable: True
        ogTitle: "null"
        ogDescription: "first\\nsecond\\n"
        ogImage: HTTPS://example.org:443/a b.png
        expiredUrl: https://EXAMPLE.org
        template: https://Example.org/ä/{1}
        rules:
          - longUrl: example.org/ios
            conditions: [{type: device, value: ios}, {type: country, value: no}]
          - longUrl: https://example.org/b
            conditions: [{type: share, value: 50}, {type: query, name: a}]
      - <<: *first
        shortCode: true
        aliases: [1e3, "~"]
      - {shortCode: Mail, domain: SHOP.example, longUrl: 'MAILTO:a b@example.org', enabled: false}
      - {shortCode: MENÜ, domain: shop.example, longUrl: 'https://t.test', aliases: [Lunch]}
      - {shortCode: plain, domain: shop.example, longUrl: 'https://t.test', extraPath: none}
      - {shortCode: plain, domain: go.example, longUrl: 'https://t.test', private: true, note: ''}
      """;

  @Test
  void valuesAreComparedAsTheServerStoresThem() throws IOException {
    addShop();

    converge("\uFEFF" + UNUSUAL.replace("\n", "\r\n"));

    assertThat(field("007", "title")).isEqualTo("no");
    assertThat(field("true", "maxVisits")).isEqualTo(10L);
    assertThat(field("shop.example/menü", "extraPath")).isEqualTo("append");
    assertThat(field("shop.example/plain", "extraPath")).isEqualTo("none");
  }

  @ParameterizedTest
  @ValueSource(strings = {"written.yaml", "written.json"})
  void theWrittenFileChangesNothing(String name) throws IOException {
    addShop();
    converge(UNUSUAL + links("old aliases: [off, binned, on], password: secret", "gone"));
    server.run("edit", "old", "-code=new");
    server.run("edit", "off", "-enabled=off");
    server.run("rm", "binned");
    server.run("rm", "gone");
    server.run("edit", "007", "-new-domain=shop.example");
    Path file = dir.resolve(name);

    assertThat(apply(file, "-init").line()).startsWith("wrote 7 links");

    assertThat(apply(file, "-check").line()).isEqualTo(summary("no changes"));
    assertThat(apply(file, "-init").err().getFirst()).contains("already exists");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          validUntill: 2099-01-01T00:00:00Z            | unknown field "validUntill"
          version: 3                                   | version cannot be set in a file
          longUrl: https://t.test/2                    | "longUrl" appears twice
          expiredUrl: htps://t.test/                   | expiredUrl is not allowed
          expiredUrl: https://go.example/a             | redirect loop
          enabled: no                                  | enabled must be true or false
          maxVisits: 0                                 | maxVisits must be at least 1
          validUntil: tomorrow                         | validUntil
          password: ""                                 | password must be
          tags: one                                    | tags must be a list
          owner: nobody@example.org                    | owner must be an existing user
          domain: other.example                        | "other.example" is not one of your domains
          aliases: [a]                                 | "a" is already used on line 1
          aliases: [b, c, d, e, f, g, h, i, j, k, l]   | aliases must be a list of at most 10
          aliases: [/x]                                | "/x" is not allowed
          aliases: [foreign]                           | foreign is already used by another link
          rules: [{longUrl: x.org, condition: []}]     | rules[0].condition
          """)
  void anErrorNamesItsLineAndStopsBeforeAnyChange(String field, String message) throws IOException {
    server.run("add", "https://t.test/", "-code=foreign");
    converge(links("a", "live", "trashed"));
    converge(links("a", "live"));
    List<String> before = everything();

    for (String code : List.of("new", "live", "trashed")) {
      Output output =
          apply(
              links("a note: changed")
                  + "- shortCode: %s\n  longUrl: https://t.test/\n  %s\n".formatted(code, field));

      assertThat(output.code()).isOne();
      assertThat(output.err())
          .anyMatch(line -> line.startsWith("  line 4: ") && line.contains(message));
    }
    assertThat(everything()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.yaml | 'docs: https://t.test/'                         | line 1: expected a list of links
          a.yaml | '- {shortCode: a, longUrl: [}'                  | invalid YAML at line 1
          a.yaml | '- {longUrl: t.test}'                           | line 1: shortCode is required
          a.json | '[{"shortCode": "a", "longUrl": "t.test"}, {'   | line 1: Unexpected end
          """)
  void aMalformedFileIsRefused(String name, String text, String message) throws IOException {
    Output output = apply(Files.writeString(dir.resolve(name), text));

    assertThat(output.code()).isOne();
    assertThat(String.join("\n", output.err())).contains(message);
  }

  @Test
  void codesThatTheDomainConfusesAreDuplicates() throws IOException {
    addShop();

    Output output =
        apply(
            links(
                "a-b domain: shop.example",
                "A-B domain: shop.example",
                "ab domain: shop.example",
                "ab"));

    assertThat(output.err())
        .containsExactly(
            "goto: 2 errors; nothing was changed",
            "  line 2: code \"a-b\" is already used on line 1",
            "  line 3: code \"ab\" is already used on line 1, because the domain ignores hyphens and underscores");
  }

  @Test
  void theWrittenFileDemandsAPasswordAndQuotesWhatYaml11Converts() throws IOException {
    converge(links("no title: '12:30', password: sesame"));
    Path file = dir.resolve("written.yaml");

    assertThat(apply(file, "-init").code()).isZero();

    String text = Files.readString(file);
    assertThat(text).contains("shortCode: 'no'", "title: '12:30'", "hasPassword: true");
    asAdmin("rm", "-release", "no");
    assertThat(refusal(text)).contains("hasPassword is true, but the link would have no password");
  }

  @ParameterizedTest
  @ValueSource(strings = {"password: #x7", "password: &x7", "password: !ENV X7", "private:"})
  void anAmbiguousValueNeverChangesAProtection(String field) throws IOException {
    converge(links("a private: true"));

    assertThat(refusal("- shortCode: a\n  longUrl: https://t.test/\n  " + field + "\n"))
        .contains("line 3", "in quotes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2099-03-04 18:00:00+00:00", "2099-03-04 19:00:00 +01:00"})
  void aTimestampCanHaveSpaces(String time) throws IOException {
    converge(links("a validUntil: " + time));

    assertThat(field("a", "validUntil")).isEqualTo("2099-03-04T18:00:00.000Z");
  }

  @Test
  void severalFilesAreOneList() throws IOException {
    converge(links("a", "b"));
    Path other = Files.writeString(dir.resolve("other.yaml"), links("b", "c"));

    assertThat(refusal(links("a", "b"), other.toString()))
        .contains("other.yaml, line 1: code \"b\" is already used on", "links.yaml, line 2");
    assertThat(apply(links("a"), other.toString()).out())
        .startsWith("create c")
        .endsWith(summary("applied 1 change: create 1"));
  }

  @Test
  void moreThanFiftyThousandLinksAreRefused() throws IOException {
    assertThat(refusal("- {}\n".repeat(50_001)))
        .contains("line 50001: one run can have at most 50000 links");
  }

  @Test
  void moreThanSixteenMebibytesAreRefusedEvenIfAliasesHideThem() throws IOException {
    assertThat(refusal("#".repeat((16 << 20) + 1))).contains("exceeds the limit of 16 MiB");
    assertThat(refusal("- {note: &n " + "x".repeat(4_000) + "}\n" + "- {note: *n}\n".repeat(5_000)))
        .contains("links.yaml", "at line 4", "with aliases expanded");
  }
}

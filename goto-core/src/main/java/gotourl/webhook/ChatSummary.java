package gotourl.webhook;

import static gotourl.webhook.ChatPayloads.shorten;

import gotourl.json.JsonTree;
import gotourl.link.field.LinkField;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words any number of events as one message, with a count for each type and a few examples. */
final class ChatSummary {
  /** The limit on examples, beyond which a type gets only its first one. */
  private static final int MAX_EXAMPLES = 5;

  private static final int MAX_TARGET_CHARS = 160;
  private static final int MAX_TITLE_CHARS = 80;

  /** Characters that would start a line of their own, or reorder the text around them. */
  private static final Pattern CONTROLS =
      Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\u202A-\\u202E\\u2066-\\u2069]+");

  /** The readable names of an import's states and counts. */
  private static final Map<String, String> IMPORT_WORDS =
      Map.of(
          "broken-off", "interrupted",
          "same", "unchanged",
          "taken", "skipped",
          "refused", "rejected",
          "binned", "moved to the trash");

  /** The events of one type. */
  private static final class Section {
    private long count;

    /** The line of each example, by its link or event. */
    private final Map<Object, String> examples = new LinkedHashMap<>();

    /** The number of clicks of each example. */
    private final Map<Object, Long> clicks = new LinkedHashMap<>();
  }

  private final Map<WebhookEventType, Section> sections = new EnumMap<>(WebhookEventType.class);
  private final WebhookEvent first;
  private long events;
  private int examples;

  ChatSummary(WebhookEvent first) {
    this.first = first;
    add(first);
  }

  void add(WebhookEvent event) {
    events++;
    Section section = sections.computeIfAbsent(event.type(), _ -> new Section());
    if (event.type() == WebhookEventType.LINK_CLICKED) {
      JsonTree.objects(data(event).get("clicks")).forEach(click -> addClicks(section, click));
      return;
    }
    Object key = event.subject() == WebhookEvent.NO_SUBJECT ? event.id() : event.subject();
    if (!section.examples.containsKey(key)) {
      section.count++;
    }
    if (tryShow(section, key)) {
      section.examples.put(key, describe(event.type(), data(event)));
    }
  }

  private void addClicks(Section section, Map<?, ?> click) {
    String url = JsonTree.text(click, "shortUrl");
    long count = JsonTree.count(click, "count");
    section.count += count;
    if (tryShow(section, url)) {
      long sum = section.clicks.merge(url, count, Long::sum);
      section.examples.put(url, url + " · " + counted(sum, "1 click", "clicks"));
    }
  }

  /** Returns whether something is among the examples, and reserves a place if there is one. */
  private boolean tryShow(Section section, Object key) {
    if (section.examples.containsKey(key)) {
      return true;
    }
    boolean hasRoom = examples < MAX_EXAMPLES || section.examples.isEmpty();
    examples += hasRoom ? 1 : 0;
    return hasRoom;
  }

  long events() {
    return events;
  }

  ChatMessage toMessage() {
    List<String> lines = new ArrayList<>();
    sections.forEach((type, section) -> {
      lines.add(heading(type, section.count));
      section
          .examples
          .values()
          .forEach(line -> lines.add("• " + CONTROLS.matcher(line).replaceAll(" ")));
      long shown =
          section.clicks.isEmpty()
              ? section.examples.size()
              : section.clicks.values().stream().mapToLong(Long::longValue).sum();
      if (section.count > shown) {
        lines.add("… and " + counted(section.count - shown, "1 more", "more"));
      }
    });
    String id = events == 1 ? first.id() : first.id() + "_" + events;
    return new ChatMessage(
        id, first.type(), events, ChatPayloads.fit(String.join("\n", lines), line -> line));
  }

  private static String heading(WebhookEventType type, long count) {
    return switch (type) {
      case LINK_CREATED -> counted(count, "A link was", "links were") + " created";
      case LINK_UPDATED -> counted(count, "A link was", "links were") + " updated";
      case LINK_DELETED -> counted(count, "A link was", "links were") + " deleted";
      case LINK_BROKEN -> counted(count, "A link is", "links are") + " broken";
      case LINK_CLICKED -> counted(count, "1 new click", "new clicks");
      case IMPORT_FINISHED -> counted(count, "A job has", "jobs have") + " ended";
      case TEST -> "This is a test message from Goto";
    };
  }

  private static String counted(long count, String one, String many) {
    return count == 1 ? one : String.format(Locale.ROOT, "%,d %s", count, many);
  }

  private static String describe(WebhookEventType type, Map<?, ?> data) {
    return switch (type) {
      case LINK_CREATED, LINK_CLICKED -> link(data, "");
      case LINK_UPDATED -> link(data, changes(object(data.get("previous"))));
      case LINK_DELETED ->
          link(data, Boolean.TRUE.equals(data.get("permanent")) ? "permanently" : "in the trash");
      case LINK_BROKEN -> link(data, failure(object(data.get("broken"))));
      case IMPORT_FINISHED -> job(object(data.get("import")));
      case TEST -> "Webhook " + JsonTree.text(data, "webhook") + " works.";
    };
  }

  private static String link(Map<?, ?> data, String detail) {
    Map<?, ?> link = object(data.get("link"));
    String checked = JsonTree.text(object(data.get("broken")), "url");
    String target =
        shorten(checked.isEmpty() ? JsonTree.text(link, "longUrl") : checked, MAX_TARGET_CHARS);
    String title = shorten(JsonTree.text(link, LinkField.TITLE.label()), MAX_TITLE_CHARS);
    return Stream.of(JsonTree.text(link, "shortUrl") + " → " + target, title, detail)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(" · "));
  }

  private static String changes(Map<?, ?> previous) {
    return previous.isEmpty()
        ? ""
        : previous.keySet().stream()
            .map(field -> field.equals("longUrl") ? "destination" : field.toString())
            .collect(Collectors.joining(", ", "changed: ", ""));
  }

  private static String failure(Map<?, ?> broken) {
    return broken.get("status") == null
        ? "error: " + JsonTree.text(broken, "reason")
        : "status " + JsonTree.text(broken, "status");
  }

  private static String job(Map<?, ?> job) {
    String name = (JsonTree.text(job, "kind") + " " + JsonTree.text(job, "job")).strip();
    List<String> parts = new ArrayList<>(List.of(name + ": " + word(job.get("state"))));
    Map<?, ?> counts = object(job.get(job.containsKey("undone") ? "undone" : "rows"));
    for (Object key : counts.keySet()) {
      long count = JsonTree.count(counts, key.toString());
      if (count > 0) {
        parts.add(counted(count, "1 " + word(key), word(key)));
      }
    }
    return String.join(" · ", parts);
  }

  private static String word(@Nullable Object label) {
    return IMPORT_WORDS.getOrDefault(JsonTree.display(label), JsonTree.display(label));
  }

  private static Map<?, ?> data(WebhookEvent event) {
    return object(StoredFields.parse(event.body()).get("data"));
  }

  private static Map<?, ?> object(@Nullable Object json) {
    return json instanceof Map<?, ?> members ? members : Map.of();
  }
}

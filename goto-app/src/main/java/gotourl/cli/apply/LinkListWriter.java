package gotourl.cli.apply;

import static gotourl.link.field.LinkField.ALIASES;
import static gotourl.link.field.LinkField.EXTRA_PATH;
import static gotourl.link.field.LinkField.LONG_URL;
import static gotourl.link.field.LinkField.TAGS;
import static java.util.stream.Collectors.joining;

import gotourl.cli.apply.TaggedLinks.Domain;
import gotourl.cli.client.ApiClient;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.LinkSettings;
import gotourl.link.TagName;
import gotourl.link.apply.ApplyEntry;
import gotourl.link.field.LinkField;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.redirects.JsonToYaml;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the links with a tag as a file whose plan is empty. */
final class LinkListWriter {
  private static final String TITLE_FETCHED = "titleFetched";

  private LinkListWriter() {}

  /** Creates the file, and returns the number of links in it. */
  static int write(ApiClient api, Path file, TagName tag) throws CommandException {
    List<Map<String, @Nullable Object>> entries = entries(api, tag);
    if (entries.isEmpty()) {
      throw new CommandException(
          "no link has the tag %s; add it to the links that the file should have"
              .formatted(QuotedText.of(tag.text())));
    }
    String text =
        LinkListFile.isJson(file)
            ? entries.stream().map(JsonTree::write).collect(joining(",\n  ", "[\n  ", "\n]\n"))
            : entries.stream().map(entry -> JsonToYaml.convert(List.of(entry))).collect(joining());
    try {
      Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException e) {
      throw new CommandException(file + " already exists; delete it or choose another name", e);
    } catch (NoSuchFileException | AccessDeniedException e) {
      throw new CommandException(
          "cannot write " + file + ": its directory is missing or not writable", e);
    } catch (IOException e) {
      throw new CommandException("cannot write " + file + ": " + e.getMessage(), e);
    }
    return entries.size();
  }

  private static List<Map<String, @Nullable Object>> entries(ApiClient api, TagName tag)
      throws CommandException {
    List<Map<String, @Nullable Object>> entries = new ArrayList<>();
    Set<FullCode> inactive = new HashSet<>();
    List<LinkField> fields =
        Stream.concat(ApplyEntry.FIELDS.stream(), Stream.of(LinkField.STATE, LinkField.MOVED_TO))
            .filter(field -> !field.access().isWriteOnly() && field != LinkField.OWNER)
            .toList();
    TaggedLinks.list(
        api,
        tag,
        fields,
        TITLE_FETCHED,
        json -> {
          boolean isLink = json.get(LinkField.MOVED_TO.label()) == null;
          if (isLink && !TaggedLinks.isInTrash(json)) {
            entries.add(entry(json, tag));
          } else if (TaggedLinks.isInTrash(json)
              || Boolean.FALSE.equals(json.get(LinkField.ENABLED.label()))) {
            inactive.add(FullCode.of(json));
          }
        });
    TaggedLinks server = new TaggedLinks(api);
    for (Map<String, @Nullable Object> entry : entries) {
      FullCode code = FullCode.of(entry);
      List<String> aliases =
          code.others(entry.get(ALIASES.label())).stream()
              .filter(alias -> !inactive.contains(alias))
              .map(FullCode::code)
              .toList();
      entry.compute(ALIASES.label(), (_, _) -> aliases.isEmpty() ? null : aliases);
      Domain domain =
          server
              .domain(code.domain())
              .orElseThrow(() -> new CommandException("cannot read the domain of " + code));
      entry.remove(
          EXTRA_PATH.label(),
          defaultExtraPath(
              domain,
              JsonTree.text(entry, LONG_URL.label()),
              Stream.concat(Stream.of(code.code()), aliases.stream())));
    }
    return entries;
  }

  /** Returns the fields that differ from what omitting them means, and {@code extraPath}. */
  private static Map<String, @Nullable Object> entry(
      Map<String, @Nullable Object> link, TagName tag) {
    Map<String, @Nullable Object> entry = FullCode.of(link).row();
    for (LinkField field : ApplyEntry.FIELDS) {
      Object value = link.get(field.label());
      if (field == TAGS && value instanceof List<?> names) {
        value =
            names.stream()
                .filter(name -> !TagName.ofStored(String.valueOf(name)).equals(tag))
                .toList();
      }
      boolean isImplied =
          switch (field) {
            case EXTRA_PATH -> false;
            case TITLE -> value == null || link.containsKey(TITLE_FETCHED);
            case HAS_PASSWORD -> !Boolean.TRUE.equals(value);
            default ->
                JsonTree.display(value).isEmpty()
                    || (field.isSimple()
                        && JsonTree.display(value).equals(JsonTree.display(field.defaultValue())));
          };
      if (!isImplied) {
        entry.put(field.label(), value);
      }
    }
    return entry;
  }

  /** Returns the {@code extraPath} that a link gets if its entry has none. */
  private static String defaultExtraPath(Domain domain, String target, Stream<String> codes) {
    LinkSettings appending = LinkSettings.NONE.withExtraPath(LinkSettings.ExtraPath.APPEND);
    boolean takesPaths =
        target.matches("https?://.*") && codes.noneMatch(appending::isTooDeepForPaths);
    return takesPaths && !domain.defaultExtraPath().isEmpty() ? domain.defaultExtraPath() : "none";
  }
}

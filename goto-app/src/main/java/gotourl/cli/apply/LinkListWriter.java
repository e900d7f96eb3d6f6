package gotourl.cli.apply;

import static gotourl.link.field.LinkField.EXTRA_PATH;
import static gotourl.link.field.LinkField.LONG_URL;
import static gotourl.link.field.LinkField.TAGS;
import static java.util.stream.Collectors.joining;

import gotourl.cli.apply.TaggedLinks.Stored;
import gotourl.cli.client.ApiClient;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.link.TagName;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the links with a tag as a file whose plan is empty. */
final class LinkListWriter {
  private LinkListWriter() {}

  /** Creates the file, and returns the number of links in it. */
  static int write(ApiClient api, Path file, TagName tag) throws CommandException {
    TaggedLinks server = TaggedLinks.read(api, tag);
    List<Map<String, @Nullable Object>> entries = new ArrayList<>();
    for (Stored link : server.all()) {
      if (!link.isInTrash()) {
        entries.add(entry(link, server));
      }
    }
    if (entries.isEmpty()) {
      throw new CommandException(
          "no link has the tag %s; add it to the links that the file should have"
              .formatted(QuotedText.of(tag.text())));
    }
    String text =
        LinkListFile.isJson(file)
            ? entries.stream().map(JsonTree::write).collect(joining(",\n  ", "[\n  ", "\n]\n"))
            : JsonToYaml.convert(entries);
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

  /** Returns the fields that differ from what omitting them means. Owners stay on the server. */
  private static Map<String, @Nullable Object> entry(Stored link, TaggedLinks server)
      throws CommandException {
    List<FullCode> aliases =
        link.aliases().stream().filter(alias -> server.inactive(alias).isEmpty()).toList();
    String extraPath =
        server
            .domain(link.code().domain())
            .orElseThrow(() -> new CommandException("cannot read the domain of " + link.code()))
            .extraPath(
                JsonTree.display(link.get(LONG_URL)),
                Stream.concat(Stream.of(link.code()), aliases.stream()).toList());
    Map<String, @Nullable Object> entry = link.code().row();
    for (LinkField field : LinkListFile.FIELDS) {
      Object value =
          switch (field) {
            case OWNER -> null;
            case TITLE -> link.typedTitle();
            case ALIASES -> aliases.stream().map(FullCode::code).toList();
            case TAGS ->
                link.texts(TAGS).stream()
                    .filter(name -> !TagName.ofStored(name).equals(server.tag()))
                    .toList();
            default -> link.get(field);
          };
      boolean isImplied =
          field == EXTRA_PATH
              ? Objects.equals(value, extraPath)
              : StoredValues.areSame(field, null, value);
      if (!isImplied) {
        entry.put(field.label(), value);
      }
    }
    return entry;
  }
}

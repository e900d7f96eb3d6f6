package gotourl.link.domain;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.json.JsonReader;
import gotourl.text.Utf16;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A file that tells a mobile operating system which apps may open the URLs of a domain. */
public enum AppLinkFile {
  /** The file for Universal Links on iOS. */
  APPLE(
      "appleAppSiteAssociation",
      ".well-known/apple-app-site-association",
      "apple-app-site-association"),
  /** The file for App Links on Android. */
  ANDROID("assetLinks", ".well-known/assetlinks.json");

  /** The size limit in UTF-8, which lets both files fit into one API request. */
  public static final int MAX_BYTES = 16 << 10;

  private final String label;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> paths;

  AppLinkFile(String label, String... paths) {
    this.label = label;
    this.paths = List.of(paths);
  }

  /** Returns the paths at which the file is served, without a leading slash. */
  public List<String> paths() {
    return paths;
  }

  /** Returns the name of the field in the API and in exports. */
  public String label() {
    return label;
  }

  /** Returns the file that is served at this path, which has no leading slash. */
  public static Optional<AppLinkFile> at(String path) {
    for (AppLinkFile file : values()) {
      if (file.paths.contains(path)) {
        return Optional.of(file);
      }
    }
    return Optional.empty();
  }

  /** Returns why the content is invalid, to follow the field's name, or empty if it is valid. */
  public Optional<String> violation(String content) {
    int bytes = content.getBytes(UTF_8).length;
    if (bytes > MAX_BYTES) {
      return Optional.of("must have at most %d bytes, but has %d".formatted(MAX_BYTES, bytes));
    }
    if (!Utf16.isWellFormed(content)) {
      return Optional.of("must be well-formed Unicode text");
    }
    return JsonReader.syntaxError(content)
        .map(error -> "is not valid JSON: " + error)
        .or(() -> shapeViolation(content));
  }

  private Optional<String> shapeViolation(String content) {
    Object json = JsonReader.read(content);
    return switch (this) {
      case APPLE -> json instanceof Map ? Optional.empty() : Optional.of("must be a JSON object");
      case ANDROID ->
          json instanceof List<?> statements && statements.stream().allMatch(Map.class::isInstance)
              ? Optional.empty()
              : Optional.of("must be a JSON array of objects");
    };
  }
}

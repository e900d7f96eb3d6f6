package gotourl.http.handler;

import gotourl.link.url.BasePath;
import java.nio.file.Path;
import java.util.Optional;

/** What the server's pages show about the server itself. */
final class Site {

  private final String name;
  private final Optional<Logo> logo;
  private final boolean hasDashboard;
  private final BasePath basePath;

  /**
   * Reads the logo, if there is one.
   *
   * @throws java.io.UncheckedIOException if the logo is unusable; its cause says why
   */
  Site(String name, Optional<Path> logoFile, boolean hasDashboard, BasePath basePath) {
    this.name = name;
    this.logo = logoFile.isPresent() ? Optional.of(Logo.read(logoFile.get())) : Optional.empty();
    this.hasDashboard = hasDashboard;
    this.basePath = basePath;
  }

  String name() {
    return name;
  }

  Optional<Logo> logo() {
    return logo;
  }

  /** Returns the URL of the operator's logo, or an empty string if there is none. */
  String logoUrl() {
    return logo.map(image -> basePath + image.url()).orElse("");
  }

  BasePath basePath() {
    return basePath;
  }

  boolean hasDashboard() {
    return hasDashboard;
  }
}

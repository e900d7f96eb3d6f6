package gotourl.link.service;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.url.TargetHost;
import java.util.concurrent.CompletionStage;

/** The icons of the sites that links point to. Its methods never block. */
public interface SiteIcons {

  /** Has no icons. */
  SiteIcons OFF =
      new SiteIcons() {
        @Override
        public boolean isEnabled() {
          return false;
        }

        @Override
        public CompletionStage<Result> get(TargetHost host) {
          return completedFuture(NoIcon.MISSING);
        }
      };

  sealed interface Result {}

  /** A raster image. Its media type is derived from its content, which must not be modified. */
  @SuppressWarnings("ArrayRecordComponent")
  record Icon(String mediaType, byte[] content) implements Result {}

  enum NoIcon implements Result {
    /** The site has no usable icon. */
    MISSING,
    /** The icon has not been fetched yet, so this result should not be cached. */
    PENDING
  }

  boolean isEnabled();

  /** Returns a site's icon, fetching it if necessary. The stage completes within a few seconds. */
  CompletionStage<Result> get(TargetHost host);
}

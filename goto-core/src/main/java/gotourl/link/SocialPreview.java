package gotourl.link;

import gotourl.link.url.WebUrl;
import gotourl.memory.Footprint;
import gotourl.text.Utf16;

/**
 * The card that chat apps and social networks show for a link. Each part may be empty.
 *
 * <p>The limits add up to 2.6 kB, which is what the largest link leaves of a journal frame. Apps
 * cut off titles and descriptions well before them.
 *
 * @param image the URL of the image, as {@link WebUrl} normalizes it
 */
public record SocialPreview(String title, String description, String image) {

  /** The maximum title length in code points. */
  public static final int MAX_TITLE_LENGTH = 128;

  /** The maximum description length in code points. */
  public static final int MAX_DESCRIPTION_LENGTH = 256;

  /** The maximum length of the normalized image URL, which is ASCII. */
  public static final int MAX_IMAGE_LENGTH = 1_024;

  public static final SocialPreview NONE = new SocialPreview("", "", "");

  public SocialPreview {
    if (LinkMetadata.length(title) > MAX_TITLE_LENGTH
        || LinkMetadata.length(description) > MAX_DESCRIPTION_LENGTH
        || image.length() > MAX_IMAGE_LENGTH) {
      throw new IllegalArgumentException("a part of the social preview is too long");
    }
    if (!Utf16.isWellFormed(title) || !Utf16.isWellFormed(description)) {
      throw new IllegalArgumentException("the social preview contains an unpaired surrogate");
    }
  }

  public boolean isEmpty() {
    return title.isEmpty() && description.isEmpty() && image.isEmpty();
  }

  public int footprint() {
    return isEmpty() ? 0 : Footprint.of(title) + Footprint.of(description) + Footprint.of(image);
  }

  public SocialPreview withTitle(String other) {
    return new SocialPreview(other, description, image);
  }

  public SocialPreview withDescription(String other) {
    return new SocialPreview(title, other, image);
  }

  /**
   * Returns a copy with the normalized form of this image URL. An empty string removes the image.
   *
   * @throws IllegalArgumentException if the text is not an http or https URL
   */
  public SocialPreview withImage(String url) {
    String normalized =
        url.isEmpty()
            ? url
            : WebUrl.normalize(url)
                .orElseThrow(() -> new IllegalArgumentException("invalid image URL: " + url));
    return new SocialPreview(title, description, normalized);
  }
}

package gotourl.link;

/** Gives untitled links the title of their target page. Its methods never block. */
public interface AutoTitles {

  /** Fetches nothing. */
  AutoTitles OFF =
      new AutoTitles() {
        @Override
        public boolean isEnabled() {
          return false;
        }

        @Override
        public void request(Link link) {}

        @Override
        public boolean hasSaved(Link link) {
          return false;
        }
      };

  boolean isEnabled();

  /** Asks for the title of a link that has just been saved with a new target. */
  void request(Link link);

  /**
   * Returns whether this version of the link is known to differ from the previous one only by a
   * fetched title.
   */
  boolean hasSaved(Link link);
}

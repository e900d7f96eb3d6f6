package gotourl.link.service;

import gotourl.link.Link;

/** Gives links without a typed title the title of their target page. Its methods never block. */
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
      };

  boolean isEnabled();

  /** Asks for the title of a link that has just got a new target, or has lost its title. */
  void request(Link link);
}

package gotourl.http.handler;

public enum AddMode {
  OPEN,
  /** Local clients, and remote clients with an API key that may create links. */
  LOCAL,
  /** Clients with an API key that may create links. */
  SECRET,
  OFF
}

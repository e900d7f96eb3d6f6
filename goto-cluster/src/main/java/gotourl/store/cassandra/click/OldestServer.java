package gotourl.store.cassandra.click;

/** The earliest version that may still be running, which must understand the click tables. */
public enum OldestServer {
  SCHEMA_1,
  SCHEMA_4,
  CURRENT
}

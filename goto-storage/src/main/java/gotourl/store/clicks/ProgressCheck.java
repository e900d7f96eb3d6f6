package gotourl.store.clicks;

import java.io.InterruptedIOException;

/** Lets long work on click files be paused or aborted. The work calls it after each batch. */
interface ProgressCheck {

  void check() throws InterruptedIOException;
}

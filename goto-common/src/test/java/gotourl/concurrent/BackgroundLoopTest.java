package gotourl.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class BackgroundLoopTest {

  private volatile boolean closing;

  @Test
  void anInterruptDoesNotShortenTheWaitAndIsKept() {
    BackgroundLoop loop = new BackgroundLoop();
    Thread thread =
        new Thread(() -> {
          while (!closing) {
            LockSupport.park(this);
          }
        });
    loop.start(thread);
    closing = true;
    Thread.currentThread().interrupt();
    loop.close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(thread.isAlive()).isFalse();
  }

  @Test
  void closingAnUnstartedLoopDoesNotBlock() {
    BackgroundLoop loop = new BackgroundLoop();
    loop.close();
    assertThat(loop.isStarted()).isFalse();
  }
}

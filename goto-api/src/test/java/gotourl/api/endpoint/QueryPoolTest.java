package gotourl.api.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.PasswordAttempts;
import gotourl.api.message.Privilege;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class QueryPoolTest {

  @Test
  void slowDownloadsDoNotKeepAnAdminWaiting() throws Exception {
    QueryPool pool = new QueryPool();
    int permits = QueryMemory.ofThisProcess().queries() - 1;
    Semaphore started = new Semaphore(0);
    Semaphore finish = new Semaphore(0);
    try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (int i = 0; i < permits; i++) {
          var _ =
              readers.submit(() ->
                  pool.longQuery(
                      new Call(Privilege.READER, false),
                      _ -> {
                        started.release();
                        finish.acquireUninterruptibly();
                        return true;
                      }));
        }
        started.acquire(permits);

        assertThatThrownBy(() -> pool.longQuery(new Call(Privilege.READER, true), _ -> "done"))
            .isInstanceOf(ApiException.class);
        assertThat(pool.<String>longQuery(new Call(Privilege.ADMIN, false), _ -> "done"))
            .isEqualTo("done");
      } finally {
        finish.release(permits);
      }
    }
  }

  private record Call(Privilege privilege, boolean isGivenUp) implements ApiRequest {

    @Override
    public void whenGivenUp(Runnable giveUp) {
      if (isGivenUp) {
        giveUp.run();
      }
    }

    @Override
    public String method() {
      return "GET";
    }

    @Override
    public List<String> segments() {
      return List.of();
    }

    @Override
    public List<Parameter> parameters() {
      return List.of();
    }

    @Override
    public String header(String name) {
      return "";
    }

    @Override
    public PasswordAttempts passwordAttempts() {
      throw new UnsupportedOperationException();
    }

    @Override
    public byte[] body() {
      return new byte[0];
    }
  }
}

package gotourl.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.TagName;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.table.CassandraTags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how tag numbers are resolved to aggregates. A click is recorded with the numbers of its
 * link's tags, and they are resolved when the click is uploaded to the cluster.
 */
@Tag("cluster")
class RecordedTagsTest {

  @Test
  void aTagFromAnotherServerIsFoundBeforeTheNextPoll() throws ClusterException {
    try (TestKeyspace keyspace = new TestKeyspace()) {
      CassandraTags creator = new CassandraTags(keyspace.session, keyspace.calls);
      CassandraTags uploader = new CassandraTags(keyspace.session, keyspace.calls);
      creator.refresh();
      uploader.refresh();
      TagName news = TagName.ofStored("news");
      creator.create(news).toCompletableFuture().join();
      int number = creator.now().number(news).orElseThrow();

      assertThat(uploader.aggregateKey(number)).contains(creator.aggregateKey(news));

      uploader.delete(news).toCompletableFuture().join();
      assertThat(uploader.aggregateKey(number)).isEmpty();
    }
  }

  @Test
  void anEarlierTagKeepsItsAggregatesAndANewOneWithItsNameGetsOthers() throws ClusterException {
    try (TestKeyspace keyspace = new TestKeyspace()) {
      CassandraTags tags = new CassandraTags(keyspace.session, keyspace.calls);
      CassandraTags creator = new CassandraTags(keyspace.session, keyspace.calls);
      TagName news = TagName.ofStored("News");
      TagName press = TagName.ofStored("press");
      creator.create(news).toCompletableFuture().join();
      int number = creator.now().number(news).orElseThrow();
      keyspace
          .session
          .cql()
          .execute("DELETE z_aggregate_key FROM tags WHERE scope = 0 AND id = ?", number);
      tags.refresh();
      assertThat(tags.aggregateKey(news)).isEqualTo("news");

      tags.rename(news, press).toCompletableFuture().join();
      assertThat(tags.aggregateKey(press)).isEqualTo("news");
      assertThat(tags.aggregateKey(news)).as("an unknown name").isNotEqualTo("news");

      tags.create(news).toCompletableFuture().join();
      assertThat(TagName.parse(tags.aggregateKey(news))).isInstanceOf(TagName.Invalid.class);
    }
  }
}
